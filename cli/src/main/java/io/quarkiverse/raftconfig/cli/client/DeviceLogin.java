package io.quarkiverse.raftconfig.cli.client;

import java.util.List;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.api.problems.ProblemView;
import io.quarkiverse.raftconfig.cli.terminal.Terminal;

/** Logs a person in by the device flow of RFC 8628: the command shows a code, and the person confirms it in a browser. */
public record DeviceLogin(StoreClient store, Terminal terminal) {

    /** Returns the person as the store knows them. */
    public Caller logIn() {
        store.settings().requireMayGetCredentials();
        ProblemView.Login offer = store.loginOffer();
        if (offer == null) {
            throw new CommandFailure(ExitCode.REJECTED, "The store " + store.name() + " offers no login with a browser.",
                    "Its administrator can set quarkus.raft-config.login.client-id. If it has passwords, each command asks for one.");
        }
        try {
            IdentityProvider provider = provider();
            Json endpoints = provider.discover(offer.issuer());
            if (!endpoints.has("device_authorization_endpoint")) {
                throw new CommandFailure(ExitCode.REJECTED,
                        "The identity provider " + offer.issuer() + " does not offer the device flow.",
                        "Check quarkus.raft-config.login.issuer of the store.");
            }
            DeviceCode code = new DeviceCode(provider, offer, endpoints);
            terminal.note(
                    List.of("Open this address in a browser, and confirm the code " + code.userCode() + ":", code.address()));
            Json tokens = code.awaitTokens(
                    cause -> terminal.note("Still waiting for your confirmation. A request failed, because " + cause + "."));
            Caller caller = store.callerWith(tokens.text("access_token"));
            SavedLogin.create(store.settings(), caller.name(), offer.clientId(), endpoints, tokens, store.timeout());
            if (!tokens.has("refresh_token")) {
                terminal.note(List.of("The identity provider has issued no refresh token, so this login can't be renewed.",
                        "The administrator of the store can add offline_access to quarkus.raft-config.login.scopes."));
            }
            return caller;
        } catch (HttpTransport.NotDelivered e) {
            throw new CommandFailure(ExitCode.NOT_REACHABLE, "You are not logged in, because " + e.getMessage() + ".");
        }
    }

    /** Returns false if the user was not logged in. The file is removed also if the provider can't be reached. */
    public boolean logOut() {
        SavedLogin saved;
        try {
            saved = SavedLogin.remove(store.settings(), store.timeout());
        } catch (HttpTransport.NotDelivered e) {
            throw new CommandFailure(ExitCode.NOT_REACHABLE, "You are still logged in, because " + e.getMessage() + ".");
        }
        try {
            if (saved != null && !saved.revoke(provider())) {
                terminal.note("The identity provider has not revoked the session. End it in your account at the provider.");
            }
        } catch (HttpTransport.NotDelivered e) {
            terminal.note(
                    "The session was not revoked, because " + e.getMessage() + ". End it in your account at the provider.");
        }
        return saved != null;
    }

    /** Whether variables have credentials, which win against the login. */
    public boolean isOverridden() {
        return Stream.of("password", "access-token").anyMatch(it -> store.settings().get(it).isPresent());
    }

    private IdentityProvider provider() {
        return IdentityProvider.of(store.settings(), store.timeout());
    }
}
