package io.quarkiverse.raftconfig.cli.client;

import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.terminal.UnicodeText;

/**
 * The settings of one store. For {@code staging}, the setting {@code user} comes from the first of these:
 * {@code RAFT_CONFIG_STAGING_USER}, {@code staging.user} in the file of stores, {@code RAFT_CONFIG_USER}. {@link #user} and
 * {@link #isInsecure} are exceptions. Errors never repeat a URL or a line of the file, because these may have a password.
 */
public final class StoreSettings {
    private static final Pattern NAME = Pattern.compile("[A-Za-z][\\w-]*");
    private static final List<String> KEYS = List.of("url", "user", "ca-file", "insecure");

    private final Map<String, String> environment;
    /** Null for a store that is given by its URLs. */
    private final @Nullable String name;
    private final Properties file;
    private final List<String> addresses = new ArrayList<>();

    /** @param store a name, or URLs with commas; null for the default store */
    public StoreSettings(@Nullable String store, Map<String, String> environment) {
        this.environment = environment;
        String given = store != null ? store : variable("STORE").orElse(null);
        this.file = given != null && given.contains("://") ? new Properties() : read(path());
        String chosen = given != null ? given : entry("default").orElse(null);
        if (chosen == null) {
            throw CommandFailure.usage(
                    "No store is selected. Add --store with a name or a URL, such as --store http://localhost:8080,",
                    "or set RAFT_CONFIG_STORE, or add a line default=NAME to " + path()
                            + (Files.exists(path()) ? "." : ", which does not exist yet."));
        }
        this.name = NAME.matcher(chosen).matches() ? chosen : null;
        if (given == null && name == null && !chosen.contains("://")) {
            throw CommandFailure.usage("default in " + path() + " must be the name of a store, with nothing after it.");
        }
        String urls = name == null ? chosen
                : own("url").orElseThrow(
                        () -> CommandFailure.usage("The store " + chosen + " is unknown. Add " + chosen + ".url to "
                                + path() + ", or set " + variableName("url") + "."));
        for (String url : urls.split(",", -1)) {
            addresses.add(address(url.strip()));
        }
    }

    /** For messages. */
    String name() {
        return name != null ? name : URI.create(addresses.getFirst()).getRawAuthority();
    }

    /** Each one ends with {@code /v1}. */
    List<String> addresses() {
        return List.copyOf(addresses);
    }

    Optional<Path> caFile() {
        return get("ca-file").map(this::withHome);
    }

    /** Variables win against the file, unless {@code RAFT_CONFIG_USER} belongs to another password than that of this store. */
    Optional<String> user() {
        return own("password").isPresent() && variable("password").isPresent() ? get("user")
                : nonEmpty(variableName("user")).or(() -> variable("user")).or(() -> get("user"));
    }

    /** Whether each address has TLS or is on this machine, or the user has marked the store as insecure. */
    boolean mayGetCredentials() {
        return isInsecure() || addresses.stream().allMatch(StoreSettings::isPrivate);
    }

    /** @throws CommandFailure unless the store {@linkplain #mayGetCredentials may get credentials} */
    void requireMayGetCredentials() {
        if (!mayGetCredentials()) {
            throw new CommandFailure(ExitCode.USAGE, whyNoCredentials(), Json.MISSING);
        }
    }

    /** With the ways out. */
    List<String> whyNoCredentials() {
        String exposed = addresses.stream().filter(it -> !isPrivate(it)).findFirst().orElseThrow();
        return List.of(
                "The command sends no credentials to " + exposed.replace("/raft-config/v1", "")
                        + ", because others could read them on the way.",
                "Use https://, or a tunnel to localhost, such as kubectl port-forward.",
                "If you trust the network, set " + variableName("insecure") + "=true"
                        + (name == null ? "." : ", or add " + name + ".insecure=true to " + path() + "."));
    }

    /** The variable without a name must not mark all named stores at once. */
    private boolean isInsecure() {
        return (name == null ? variable("insecure") : own("insecure")).map(Boolean::parseBoolean).orElse(false);
    }

    private static boolean isPrivate(String address) {
        return Connections.isPrivate(URI.create(address));
    }

    Map<String, String> environment() {
        return environment;
    }

    /** Not beside the file of stores, which people copy to other machines. */
    Path loginFile() {
        return nonEmpty("XDG_STATE_HOME").map(Path::of).orElse(home().resolve(".local/state")).resolve("raft-config")
                .resolve(addresses.getFirst().replaceFirst("/v1$", "").replaceAll("[^\\w.-]+", "_") + ".json");
    }

    /** What selects this store in a command that is suggested to the user. */
    String option() {
        return " --store " + (name != null ? name : String.join(",", addresses).replace("/raft-config/v1", ""));
    }

    Optional<String> get(String key) {
        return own(key).or(() -> variable(key));
    }

    /** Ignores the variables for all stores. */
    Optional<String> own(String key) {
        return name == null ? Optional.empty() : variable(name + "_" + key).or(() -> entry(name + "." + key));
    }

    private Optional<String> entry(String key) {
        return Optional.ofNullable(file.getProperty(key)).map(it -> it.replaceAll("^\\h+|\\h+$", ""))
                .map(it -> it.replaceFirst("^([\"'])(.*)\\1$", "$2")).filter(it -> !it.isEmpty());
    }

    /** The variable that sets {@code key} for this store. */
    String variableName(String key) {
        return toVariable(name == null ? key : name + "_" + key);
    }

    private Optional<String> variable(String key) {
        return nonEmpty(toVariable(key));
    }

    private Optional<String> nonEmpty(String variable) {
        return Optional.ofNullable(environment.get(variable)).filter(it -> !it.isEmpty());
    }

    private static String toVariable(String key) {
        return "RAFT_CONFIG_" + key.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private Path path() {
        return variable("STORES").map(this::withHome).orElse(nonEmpty("XDG_CONFIG_HOME").map(Path::of)
                .orElse(home().resolve(".config")).resolve("raft-config/stores.properties"));
    }

    private Path home() {
        return Path.of(nonEmpty("HOME").orElseGet(() -> System.getProperty("user.home")));
    }

    /** No shell expands a tilde in a file, or in the variable of a pipeline. */
    private Path withHome(String path) {
        return path.startsWith("~/") ? home().resolve(path.substring(2)) : Path.of(path);
    }

    private static Properties read(Path path) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(UnicodeText.decode(BoundedInput.read(path, BoundedInput.SETTINGS_BYTES_MAX))));
        } catch (NoSuchFileException e) {
            return properties;
        } catch (CharacterCodingException e) {
            throw CommandFailure.usage(path + " has an unknown encoding. Save it as UTF-8.");
        } catch (IOException e) {
            throw CommandFailure.ofFile("read", path, e);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(path + " has an invalid escape. Write a backslash twice.");
        }
        if (!properties.stringPropertyNames().stream()
                .allMatch(it -> it.equals("default") || KEYS.contains(it.substring(it.indexOf('.') + 1)))) {
            throw CommandFailure.usage(path + " may have only default, NAME.url, NAME.user, NAME.ca-file and NAME.insecure.",
                    "Put a password into the variable RAFT_CONFIG_NAME_PASSWORD.");
        }
        return properties;
    }

    private String address(String url) {
        URI uri;
        try {
            uri = new URI(url);
        } catch (URISyntaxException e) {
            throw invalidUrl();
        }
        String authority = uri.getRawAuthority();
        if (authority != null && authority.contains("@")) {
            throw CommandFailure
                    .usage("The URL of a store must not have credentials. Set RAFT_CONFIG_USER and RAFT_CONFIG_PASSWORD.");
        } else if (authority == null || !List.of("http", "https").contains(String.valueOf(uri.getScheme()))
                || !authority.matches("(\\[.*]|[^:]+)(:\\d{1,5})?") || uri.getPort() > 65535
                || uri.getRawQuery() != null || uri.getRawFragment() != null) {
            throw invalidUrl();
        }
        String path = uri.getRawPath().replaceFirst("/+$", "");
        return uri.getScheme() + "://" + authority
                + (path.isEmpty() ? "/raft-config/v1" : path.endsWith("/v1") ? path : path + "/v1");
    }

    private CommandFailure invalidUrl() {
        return CommandFailure.usage((name == null ? "A store is a name such as staging, or"
                : (nonEmpty(variableName("url")).isPresent() ? variableName("url") : name + ".url in " + path()) + " must be")
                + " one or more URLs, separated by commas. Each begins with http:// or https://, as in https://config.example.com.");
    }
}
