package io.quarkiverse.raftconfig.cli.client;

import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.problems.ProblemView;
import io.quarkiverse.raftconfig.cli.terminal.Terminal;

/**
 * The credentials for one store. They come from variables, else from {@code raft-config login}, else from a prompt when the
 * store asks for them.
 */
final class Login {
    private final StoreSettings settings;
    private final Duration timeout;
    private final Terminal terminal;
    private @Nullable String authorization;
    /** Whose password {@link #authorization} has. */
    private @Nullable String user;
    private @Nullable SavedLogin saved;

    /** The saved login could not be renewed for now. No other address of the store would help. */
    static final class NotRenewed extends HttpTransport.NotDelivered {
        private NotRenewed(String store, HttpTransport.NotDelivered cause) {
            super("Your login at " + store + " can't be renewed, because " + cause.getMessage() + ".");
        }
    }

    Login(StoreSettings settings, Duration timeout, Terminal terminal) {
        this.settings = settings;
        this.timeout = timeout;
        this.terminal = terminal;
        // A password for this store wins against a token for all stores.
        Optional<String> token = settings.own("password").isPresent() ? settings.own("access-token")
                : settings.get("access-token");
        Optional<String> password = settings.get("password");
        if (token.isPresent()) {
            authorization = bearer(token.get().strip());
        } else if (password.isPresent()) {
            usePassword(settings.user().orElseThrow(
                    () -> CommandFailure.usage("There is a password, but no user. Set " + settings.variableName("user") + ".")),
                    password.get());
        } else {
            saved = SavedLogin.find(settings);
        }
    }

    /** The value of the header; null without credentials. */
    @Nullable
    String authorization() throws NotRenewed {
        if (saved != null || authorization != null) {
            settings.requireMayGetCredentials();
        }
        if (saved == null) {
            return authorization;
        } else if (saved.hasExpired()) {
            // If the session has ended, the store rejects the old token.
            renew(saved);
        }
        return bearer(saved.accessToken());
    }

    /**
     * Called when the store has rejected a request for its credentials. Returns whether there are new ones.
     *
     * @param offersLogin whether the store offers {@code raft-config login}
     */
    boolean renew(BooleanSupplier offersLogin) throws NotRenewed {
        if (saved != null) {
            return renew(saved);
        } else if (authorization != null || !settings.mayGetCredentials()) {
            return false;
        } else if (settings.user().isEmpty() && offersLogin.getAsBoolean()) {
            return false;
        }
        settings.user().or(() -> terminal.keyboard().ask("User for " + settings.name() + ": ", false))
                .ifPresent(name -> terminal.keyboard().ask("Password of " + name + " for " + settings.name() + ": ", true)
                        .ifPresent(password -> usePassword(name, password)));
        return authorization != null;
    }

    private boolean renew(SavedLogin login) throws NotRenewed {
        try {
            return login.renew(timeout);
        } catch (HttpTransport.NotDelivered e) {
            throw new NotRenewed(settings.name(), e);
        }
    }

    /** Java drops the body of this response after a write, so the problem is made here. */
    CommandFailure rejected(BooleanSupplier offersLogin, List<String> otherCauses) {
        String store = "The store " + settings.name();
        String logIn = "Run: raft-config login" + settings.option();
        String variables = settings.variableName("user") + " and " + settings.variableName("password") + ", or "
                + settings.variableName("access-token") + ".";
        String message = store + " needs a login";
        List<String> waysOut = List.of("Set " + variables);
        if (saved != null) {
            message = "Your login at " + settings.name() + " has ended";
            waysOut = List.of(logIn);
        } else if (authorization != null) {
            message = store + " has rejected the credentials: "
                    + (user == null ? "an access token" : "the password of " + user);
        } else if (!settings.mayGetCredentials()) {
            waysOut = settings.whyNoCredentials();
        } else if (offersLogin.getAsBoolean()) {
            waysOut = List.of(logIn);
        }
        return new CommandFailure(ExitCode.REJECTED, Stream.concat(waysOut.stream(), otherCauses.stream()).toList(),
                Json.of(ProblemView.of("unauthorized", "Authentication is required", HttpURLConnection.HTTP_UNAUTHORIZED,
                        message))
                        .with("user", user));
    }

    private void usePassword(String name, String password) {
        CommandFailure.throwIfUndecoded("The user or the password", name + password);
        user = name;
        authorization = "Basic " + Base64.getEncoder().encodeToString((name + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    static String bearer(String token) {
        // Java would reject such a header with a message that has its value.
        if (!token.chars().allMatch(it -> it > ' ' && it <= '~')) {
            throw CommandFailure
                    .usage("The access token has spaces or other invalid characters. Set the variable to the token alone.");
        }
        return "Bearer " + token;
    }
}
