package io.quarkiverse.raftconfig.runtime.extensions;

import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import jakarta.enterprise.inject.spi.Bean;

import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.rest.client.RestClientBuilder;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.eclipse.microprofile.rest.client.spi.RestClientListener;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.runtime.live.ConfigScopeContext;
import io.quarkiverse.raftconfig.runtime.live.ReloadEnvironment;
import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.arc.InjectableBean;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;

/**
 * The build makes injected REST clients {@link ConfigScoped}. But Quarkus gives each new client the timeouts and headers of the
 * start, so a listener replaces them. It runs while the bean is created, so the bean depends on what it reads.
 */
public class LiveRestClients implements ExtensionConfigValidator {
    private static final String ALL = "quarkus.rest-client.";
    /** {@code QuarkusRestClientProperties.STATIC_HEADERS}. */
    private static final String HEADERS = "io.quarkus.rest.client.static-headers";
    private static final String ADDRESS = "an address that begins with http://, https:// or stork://, and has a valid host name and port";
    private static final int PORT_MAX = 65_535;
    private static final Set<String> SCHEMES = Set.of("http", "https", "stork", "storks");
    private static final String CONNECT = "connect-timeout";
    private static final String READ = "read-timeout";
    private static final String TIMEOUT = "a timeout of 0 to " + Integer.MAX_VALUE + " milliseconds";

    private final Map<Class<?>, Settings> firstSettings = new ConcurrentHashMap<>();

    private record Settings(String address, long connectMillis, long readMillis, Map<String, String> headers) {
    }

    /** Each REST client finds this service. It does nothing unless the build has added the bean. */
    public static final class Listener implements RestClientListener {
        @Override
        public void onNewClient(Class<?> type, RestClientBuilder builder) {
            ArcContainer container = Arc.container();
            if (container != null) {
                container.select(LiveRestClients.class).forEach(it -> it.configure(type, builder));
            }
        }
    }

    private void configure(Class<?> type, RestClientBuilder builder) {
        ConfigScopeContext context = ConfigScopeContext.ofApplication();
        Bean<?> bean = context.beanInCreation();
        ReloadEnvironment environment = context.environment();
        // A client that the application builds itself has settings of its own.
        if (environment == null || bean == null || interfaces(bean).noneMatch(type::equals)) {
            return;
        }
        prefixesOfHeaders(type).forEach(environment.values()::dependOnNamesBelow);
        Map<String, String> headers = getsDefaultHeaders(type, environment) ? headers(ALL)
                : new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(headers(own(type)));
        Settings now = new Settings(address(type), millis(type, CONNECT), millis(type, READ), headers);
        // Nothing checks a first client, as without this class. A later one that can't work must not replace it.
        Settings first = firstSettings.computeIfAbsent(type, it -> now);
        if (!now.address.equals(first.address)) {
            checkAddress(type);
        }
        if (now.connectMillis != first.connectMillis) {
            checkMillis(type, CONNECT);
        }
        if (now.readMillis != first.readMillis) {
            checkMillis(type, READ);
        }
        if (!now.headers.equals(first.headers)) {
            checkHeaders(type);
        }
        builder.baseUri(URI.create(now.address)).connectTimeout(now.connectMillis, TimeUnit.MILLISECONDS)
                .readTimeout(now.readMillis, TimeUnit.MILLISECONDS).property(HEADERS, headers);
    }

    /** Quarkus gives the defaults only to a client without headers of its own. A stored one must not take them away. */
    private static boolean getsDefaultHeaders(Class<?> type, ReloadEnvironment environment) {
        return environment.source().without(() -> headers(own(type))).isEmpty();
    }

    @Override
    public List<Replacement> replacements() {
        List<Replacement> replacements = new ArrayList<>(headersInOtherCase(ALL));
        ReloadEnvironment environment = ConfigScopeContext.ofApplication().environment();
        liveClients().forEach(type -> {
            if (hasUrlInFront(type) && config().getOptionalValue(own(type) + "uri", String.class).isPresent()) {
                replacements.add(new Replacement(own(type) + "uri", null));
            }
            replacements.addAll(headersInOtherCase(own(type)));
            Map<String, String> ofClient = namesOfHeaders(own(type));
            if (!ofClient.isEmpty() && environment != null && getsDefaultHeaders(type, environment)) {
                namesOfHeaders(ALL).forEach((header, name) -> {
                    if (!ofClient.containsKey(header)) {
                        replacements.add(new Replacement(own(type) + name.substring(ALL.length()), name));
                    }
                });
            }
        });
        return replacements;
    }

    /** Quarkus does not choose between two headers whose names differ only in case, so both get the value that wins now. */
    private static List<Replacement> headersInOtherCase(String prefix) {
        Map<String, String> winners = namesOfHeaders(prefix);
        return config().getMapKeys(prefix + "headers").entrySet().stream()
                .map(it -> new Replacement(it.getValue(), winners.getOrDefault(it.getKey(), it.getValue())))
                .filter(it -> !it.name().equals(it.valueOf())).toList();
    }

    private static Stream<Class<?>> liveClients() {
        return Arc.container().beanManager().getBeans(Object.class, RestClient.LITERAL).stream()
                .flatMap(LiveRestClients::interfaces);
    }

    @Override
    public List<Step> steps() {
        return liveClients().flatMap(type -> Stream.of(
                step(type, ADDRESS, () -> checkAddress(type)),
                step(type, "headers without line breaks", () -> checkHeaders(type)),
                step(type, TIMEOUT, () -> checkMillis(type, CONNECT)),
                step(type, TIMEOUT, () -> checkMillis(type, READ))))
                .toList();
    }

    private static Step step(Class<?> type, String expected, Runnable work) {
        return new Step("the REST client " + type.getName(), expected, work, name -> false).failingAfterStart();
    }

    /** The interface of a bean that Quarkus has generated, if it is live. */
    private static Stream<Class<?>> interfaces(Bean<?> bean) {
        boolean isLive = bean.getScope() == ConfigScoped.class && bean.getQualifiers().contains(RestClient.LITERAL)
                && ((InjectableBean<?>) bean).getKind() == InjectableBean.Kind.CLASS;
        return !isLive ? Stream.empty()
                : Stream.of(bean.getBeanClass().getInterfaces()).filter(it -> it.isAnnotationPresent(RegisterRestClient.class));
    }

    /** Quarkus' interceptors find the other forms of the names below it. */
    private static String own(Class<?> type) {
        return ALL + '"' + type.getName() + "\".";
    }

    /** Empty if it has none. */
    private static String address(Class<?> type) {
        return Stream.of("override-uri", hasUrlInFront(type) ? "url" : "uri", "url")
                .flatMap(it -> config().getOptionalValue(own(type) + it, String.class).stream()).findFirst()
                .orElseGet(() -> type.getAnnotation(RegisterRestClient.class).baseUri());
    }

    /** Quarkus would also accept an address with which each call fails. A deployed one may stand in for {@code @Url}. */
    private static void checkAddress(Class<?> type) {
        String text = address(type);
        if (!text.isEmpty() && DeployedValueExemption.is(text, () -> address(type))) {
            return;
        }
        URI address = URI.create(text);
        String scheme = String.valueOf(address.getScheme()).toLowerCase(Locale.ROOT);
        // For a name with an underscore there is no host, and the client would connect to localhost.
        boolean hasHost = (scheme.startsWith("stork") ? address.getAuthority() : address.getHost()) != null;
        if (!SCHEMES.contains(scheme) || !hasHost || address.getPort() > PORT_MAX) {
            throw new IllegalArgumentException("The REST client " + type.getName() + " needs " + ADDRESS);
        }
    }

    /** Quarkus prefers any {@code uri}, so a stored {@code url} might have no effect. If one is stored, the ordinals decide. */
    private static boolean hasUrlInFront(Class<?> type) {
        ConfigValue url = config().getConfigValue(own(type) + "url");
        ConfigValue uri = config().getConfigValue(own(type) + "uri");
        return url.getValue() != null && !url.getValue().isEmpty() && url.getSourceOrdinal() > uri.getSourceOrdinal()
                && Stream.of(url, uri).anyMatch(it -> RaftConfigSource.NAME.equals(it.getSourceName()));
    }

    private static long millis(Class<?> type, String setting) {
        return config().getOptionalValue(own(type) + setting, Long.class)
                .orElseGet(() -> config().getValue(ALL + setting, Long.class));
    }

    private static void checkMillis(Class<?> type, String setting) {
        long millis = millis(type, setting);
        if ((millis < 0 || millis > Integer.MAX_VALUE) && !DeployedValueExemption.is(millis, () -> millis(type, setting))) {
            throw new IllegalArgumentException(setting + " of " + type.getName() + " must be from 0 to " + Integer.MAX_VALUE);
        }
    }

    private static Map<String, String> headers(String prefix) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        namesOfHeaders(prefix).forEach(
                (header, name) -> config().getOptionalValue(name, String.class).ifPresent(it -> headers.put(header, it)));
        return headers;
    }

    /** By header, the property that has its value. */
    private static Map<String, String> namesOfHeaders(String prefix) {
        // HTTP ignores the case of these names. Of two, that of the source with the higher ordinal is put last.
        Map<String, String> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        config().getMapKeys(prefix + "headers").entrySet().stream()
                .sorted(Comparator.comparingInt(it -> config().getConfigValue(it.getValue()).getSourceOrdinal()))
                .filter(it -> config().getOptionalValue(it.getValue(), String.class).isPresent())
                .forEach(it -> names.put(it.getKey(), it.getValue()));
        return names;
    }

    private static void checkHeaders(Class<?> type) {
        for (String prefix : List.of(own(type), ALL)) {
            headers(prefix).forEach((name, value) -> {
                if ((value.contains("\r") || value.contains("\n"))
                        && !DeployedValueExemption.is(value, () -> headers(prefix).getOrDefault(name, ""))) {
                    throw new IllegalArgumentException("A header of " + prefix + "headers has a line break");
                }
            });
        }
    }

    private static Stream<String> prefixesOfHeaders(Class<?> type) {
        String key = type.getAnnotation(RegisterRestClient.class).configKey();
        return Stream.concat(Stream.of(ALL), Stream.of(type.getName(), type.getSimpleName(), key)
                .flatMap(it -> Stream.of(ALL + it + ".", ALL + '"' + it + "\"."))).map(it -> it + "headers");
    }

    private static SmallRyeConfig config() {
        return ConfigProvider.getConfig().unwrap(SmallRyeConfig.class);
    }
}
