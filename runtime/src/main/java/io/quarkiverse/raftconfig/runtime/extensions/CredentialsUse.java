package io.quarkiverse.raftconfig.runtime.extensions;

import static io.quarkus.credentials.CredentialsProvider.PASSWORD_PROPERTY_NAME;
import static io.quarkus.credentials.CredentialsProvider.USER_PROPERTY_NAME;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator.Replacement;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.smallrye.config.SecretKeys;
import io.smallrye.config.SmallRyeConfig;

/**
 * One name for which clients ask the {@link StoredCredentialsProvider}. A login always has the user and the password of one
 * place: those of the name, or those of the clients.
 *
 * @param clients the prefixes of their settings, such as {@code quarkus.datasource.}
 */
record CredentialsUse(SmallRyeConfig config, String name, List<String> clients) {

    private static final String SETTING = "credentials-provider";

    /**
     * By name, without inactive clients.
     *
     * @param isOnlyProvider whether a client that names no provider gets this one
     */
    static Map<String, CredentialsUse> findAll(SmallRyeConfig config, boolean isOnlyProvider) {
        TreeSet<String> settings = new TreeSet<>();
        config.getPropertyNames().forEach(settings::add);
        // The names of active profiles are listed without their profile.
        settings.removeIf(it -> !it.endsWith("." + SETTING) || it.startsWith("%"));
        Map<String, List<String>> clients = new TreeMap<>();
        for (String setting : settings) {
            String client = setting.substring(0, setting.length() - SETTING.length());
            if (value(config, setting + "-name").map(RaftConfigSource.NAME::equals).orElse(isOnlyProvider)
                    && isActive(config, client)) {
                value(config, setting).ifPresent(name -> clients.computeIfAbsent(name, it -> new ArrayList<>()).add(client));
            }
        }
        Map<String, CredentialsUse> uses = new TreeMap<>();
        clients.forEach((name, prefixes) -> uses.put(name, new CredentialsUse(config, name, List.copyOf(prefixes))));
        return uses;
    }

    /** Quarkus deactivates a data source without a URL. MongoDB has its login in the group {@code credentials}. */
    private static boolean isActive(SmallRyeConfig config, String client) {
        return config.getOptionalValue(client.replaceFirst("\\.credentials\\.$", ".") + "active", Boolean.class)
                .orElseGet(() -> !client.startsWith("quarkus.datasource.") || Stream
                        .of("jdbc.url", "reactive.url", "reactive.url[0]")
                        .anyMatch(it -> value(config, client + it).isPresent()));
    }

    /** Empty unless {@code NAME.user} and {@code NAME.password} both have a value. */
    Optional<Map<String, String>> namedLogin() {
        return login(name + ".user", name + ".password");
    }

    /** Whether only one of {@code NAME.user} and {@code NAME.password} has a value. */
    boolean hasHalfALogin() {
        return value(config, name + ".user").isPresent() != value(config, name + ".password").isPresent();
    }

    /** One for each client. They may contain a password. */
    List<Optional<String>> jdbcUrls() {
        return clients.stream().map(it -> value(config, it + "jdbc.url")).toList();
    }

    /** The distinct logins that the clients would use without a provider. */
    List<Map<String, String>> loginsOfClients() {
        return clients.stream().flatMap(it -> login(it + "username", it + "password").stream()).distinct().toList();
    }

    /**
     * @param ofClients {@link #loginsOfClients}, now or at the start
     * @throws IllegalStateException if there is no login. Of several none is chosen, because the client that asks is unknown
     */
    Map<String, String> login(List<Map<String, String>> ofClients) {
        Optional<Map<String, String>> named = namedLogin();
        if (named.isPresent()) {
            return named.get();
        } else if (ofClients.size() > 1) {
            throw RaftConfigLog.LOG.severalLogins(name,
                    String.join(" and ", clients.stream().map(it -> it + SETTING).toList()));
        } else if (ofClients.isEmpty()) {
            throw RaftConfigLog.LOG.noLogin(name,
                    clients.isEmpty() ? "them" : clients.getFirst() + "username and " + clients.getFirst() + "password");
        }
        return ofClients.getFirst();
    }

    /** Without the provider, each client needs the present login in its own settings. */
    Stream<Replacement> replacements() {
        boolean isNamed = namedLogin().isPresent();
        List<String> keeping = clients.stream()
                .filter(it -> !isNamed && login(it + "username", it + "password").isPresent()).toList();
        String user = keeping.isEmpty() ? name + ".user" : keeping.getFirst() + "username";
        String password = keeping.isEmpty() ? name + ".password" : keeping.getFirst() + "password";
        Stream<Replacement> providers = clients.stream()
                .flatMap(it -> Stream.of(new Replacement(it + SETTING, null), new Replacement(it + SETTING + "-name", null)));
        Stream<Replacement> logins = clients.stream().filter(it -> !keeping.contains(it))
                .flatMap(it -> Stream.of(new Replacement(it + "username", user), new Replacement(it + "password", password)));
        return Stream.concat(providers, logins).filter(it -> !it.name().equals(it.valueOf()));
    }

    private Optional<Map<String, String>> login(String userName, String passwordName) {
        // Both are read in any case, because the checks of writes record the names.
        Optional<String> user = value(config, userName);
        Optional<String> password = value(config, passwordName);
        return user.isPresent() && password.isPresent()
                ? Optional.of(Map.of(USER_PROPERTY_NAME, user.get(), PASSWORD_PROPERTY_NAME, password.get()))
                : Optional.empty();
    }

    private static Optional<String> value(SmallRyeConfig config, String name) {
        return SecretKeys.doUnlocked(() -> config.getOptionalValue(name, String.class));
    }
}
