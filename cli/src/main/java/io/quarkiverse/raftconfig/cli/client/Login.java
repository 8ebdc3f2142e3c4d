package io.quarkiverse.raftconfig.cli.client;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.terminal.Terminal;

/** The credentials for one store. They come from variables, or from a prompt when the store asks for them. */
final class Login {
    private final StoreSettings settings;
    private final Terminal terminal;
    private @Nullable String authorization;

    Login(StoreSettings settings, Terminal terminal) {
        this.settings = settings;
        this.terminal = terminal;
        // A password for this store wins against a token for all stores.
        Optional<String> token = settings.own("password").isPresent() ? settings.own("access-token")
                : settings.get("access-token");
        if (token.isPresent()) {
            authorization = bearer(token.get().strip());
        } else {
            authorization = settings.get("password").map(password -> basic(settings.get("user").orElseThrow(
                    () -> CommandFailure.usage("There is a password, but no user. Set " + settings.variableName("user") + ".")),
                    password)).orElse(null);
        }
    }

    /** The value of the header; null without credentials. */
    @Nullable
    String authorization() {
        return authorization;
    }

    /** Asks the user, unless there are credentials. Returns whether the user has entered some. */
    boolean ask() {
        if (authorization != null) {
            return false;
        }
        authorization = settings.get("user").or(() -> terminal.keyboard().ask("User for " + settings.name() + ": ", false))
                .flatMap(user -> terminal.keyboard().ask("Password of " + user + " for " + settings.name() + ": ", true)
                        .map(password -> basic(user, password)))
                .orElse(null);
        return authorization != null;
    }

    CommandFailure rejected() {
        return new CommandFailure(ExitCode.REJECTED,
                "The store " + settings.name() + (authorization == null ? " needs a login." : " has rejected the credentials."),
                "Set " + settings.variableName("user") + " and " + settings.variableName("password") + ", or "
                        + settings.variableName("access-token") + ".");
    }

    private static String basic(String user, String password) {
        CommandFailure.throwIfUndecoded("The user or the password", user + password);
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    private static String bearer(String token) {
        // Java would reject such a header with a message that has its value.
        if (!token.chars().allMatch(it -> it > ' ' && it <= '~')) {
            throw CommandFailure
                    .usage("The access token has spaces or other invalid characters. Set the variable to the token alone.");
        }
        return "Bearer " + token;
    }
}
