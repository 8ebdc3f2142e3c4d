package io.quarkiverse.raftconfig.runtime.settings;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.wire.tls.ApplicationToken;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerTls;
import io.quarkiverse.raftconfig.cluster.wire.tls.SharedFollowerToken;
import io.quarkiverse.raftconfig.cluster.wire.tls.TlsFiles;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.secrets.SharedSecret;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.Peer.Identity;
import io.quarkus.tls.runtime.config.TlsBucketConfig;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.ConfigSourceContext;

/** Reads and checks the settings that secure the connections between nodes. */
public final class TlsSettings {
    /** What to set for a cluster of several nodes. */
    public static final String REQUIRED = "To secure the connections between the nodes with TLS, set " + key("peer.secret")
            + " to the same secret on all nodes of this cluster. Create it with: openssl rand -base64 32. Or set "
            + key("peer.tls-configuration-name") + " to a TLS configuration (quarkus.tls.<name>.*) with certificates. Or set "
            + key("peer.insecure")
            + "=true to communicate without TLS: then anyone who reaches the peer port can write every property";

    static final String HOW_TO_CREATE = "with raft-config token create, or POST /applications/{application}/tokens. "
            + "The shared token is printed by: "
            + "java -jar quarkus-app/quarkus-run.jar raft-config-tool token";

    private TlsSettings() {
    }

    /**
     * @param insecure the default of {@code peer.insecure} without a secret or certificate
     * @param buckets TLS configurations, by name
     * @param problems called with the name of each invalid setting and the reason, never with a secret
     */
    static PeerTls read(RaftConfigSettings settings, boolean insecure, Function<String, TlsFiles> buckets,
            BiConsumer<String, String> problems) {
        RaftConfigSettings.Peer peer = settings.peer();
        Optional<String> token = settings.followToken();
        String secret = peer.secret().map(it -> SharedSecret.checked("peer.secret", it, problems)).orElse(null);
        String previous = peer.previousSecret().map(it -> SharedSecret.checked("peer.previous-secret", it, problems))
                .orElse(null);
        String name = peer.tlsConfigurationName().orElse(null);
        if (previous != null && secret == null && name == null) {
            problems.accept("peer.previous-secret", "is set without " + key("peer.secret")
                    + ". Set the secret there, and remove this setting unless you are replacing a secret");
        } else if (previous != null && previous.equals(secret)) {
            problems.accept("peer.previous-secret", "is the same as " + key("peer.secret")
                    + ". Set it to the secret that was replaced, or remove it");
        }
        if (secret != null && previous != null && name != null) {
            problems.accept("peer.previous-secret", "and " + key("peer.secret") + " are both set, and also "
                    + key("peer.tls-configuration-name") + ". Finish the change of the secret before you move to certificates");
        }
        if (token.isPresent() && (secret != null || name != null)) {
            problems.accept("follow-token", "is set, and also " + key(secret != null ? "peer.secret"
                    : "peer.tls-configuration-name") + ", which allows more. Remove one of them");
        }
        TlsFiles files = name == null ? null : buckets.apply(name);
        Optional.ofNullable(files).map(TlsFiles::problem)
                .ifPresent(problem -> problems.accept("peer.tls-configuration-name", problem));
        return new PeerTls(secret, previous,
                token.filter(it -> !ApplicationToken.hasPrefix(it)).map(it -> parsed(it, SharedFollowerToken::parse, problems))
                        .orElse(null),
                token.filter(ApplicationToken::hasPrefix).map(it -> parsed(it, ApplicationToken::parse, problems)).orElse(null),
                files,
                peer.identity() == Identity.NODE,
                peer.insecure().orElse(insecure && secret == null && name == null && token.isEmpty()),
                settings.followers().sharedToken());
    }

    /** Has only a valid token for one application, because that token gives the application its name. */
    static PeerTls onlyToken(RaftConfigSettings settings) {
        ApplicationToken token = settings.followToken().filter(ApplicationToken::hasPrefix)
                .map(it -> parsed(it, ApplicationToken::parse, (_, _) -> {
                })).orElse(null);
        return new PeerTls(null, null, null, token, null, false, false, false);
    }

    private static <T> @Nullable T parsed(String token, Function<String, T> parser, BiConsumer<String, String> problems) {
        try {
            return parser.apply(token);
        } catch (IllegalArgumentException e) {
            problems.accept("follow-token", "is not valid: the token " + e.getMessage()
                    + ". Copy all of it, or create a new one " + HOW_TO_CREATE);
            return null;
        }
    }

    /** @param name of the TLS configuration */
    static TlsFiles files(String name, ConfigSourceContext context) {
        String prefix = "quarkus.tls." + ParsedName.segment(name);
        return new TlsFiles(prefix, SettingsReader.mapped(context, TlsBucketConfig.class, prefix, names(context, prefix)));
    }

    /**
     * Environment variables are not listed by the names of their settings, and SmallRye Config ignores a group of settings of
     * which none is listed.
     */
    private static Set<String> names(ConfigSourceContext context, String prefix) {
        Set<String> settings = ConfigClass.configClass(TlsBucketConfig.class, prefix).getProperties().keySet();
        Set<String> names = SettingsReader.withElements(context, SettingsReader.listed(context), settings);
        List<String> variables = names.stream().map(ConfiguredSettingNames::dotted).toList();
        for (String setting : settings) {
            // The one map is that of keys in PEM files, which are numbered or named.
            Pattern variable = Pattern.compile(ConfiguredSettingNames.dotted(setting).replace(".pem.", ".pem.([^.]+)."));
            Stream<String> candidates = !setting.contains(".pem.*.") ? Stream.of(setting)
                    : variables.stream().map(variable::matcher).filter(Matcher::matches)
                            .map(it -> setting.replace("*", it.group(1)));
            candidates.filter(name -> SettingsReader.value(context, name) != null).forEach(names::add);
        }
        return names;
    }
}
