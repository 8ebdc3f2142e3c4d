package io.quarkiverse.raftconfig.runtime.boot;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.secrets.SecretEncryption;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.schema.PropertyReferences;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;
import io.quarkiverse.raftconfig.runtime.settings.StartupValues;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.LiveComponent;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Expressions;
import io.smallrye.config.SecretKeys;

/**
 * The stored values that the application reads, but this node can't decrypt. Such a value must not give way to a lower source.
 * A running instance keeps its last value and reports that. A starting one fails, or {@link StartReadiness} keeps it from
 * becoming ready. Thread-safe.
 */
final class UnreadableSecrets implements LiveComponent {
    private final Node node;
    private final SecretEncryption encryption;
    private final ValidatedSettings settings;
    private final StartupValues values;
    private final Schema schema;
    private final ConfigReadTracker reads;
    private final int ordinal;
    private final List<String> profiles;
    private final Function<String, @Nullable ConfigValue> otherSources;
    private final Supplier<Iterator<String>> names;
    /** Null until it is needed. */
    private volatile @Nullable Set<String> referredToByDeployed;
    /** The stored properties of the revision in {@code startup.values}; empty if it names none. */
    private final Collection<Property> pinned;
    /** Those that the log has. Only the notifier thread changes it. */
    private volatile Set<String> logged = Set.of();

    /**
     * @param ordinal of the config source
     * @param profiles whose stored properties the application reads; the first one wins
     * @param otherSources reads the configuration without the store
     * @param names lists the properties of the configuration
     */
    UnreadableSecrets(EmbeddedNode embedded, StartupValues values, Schema schema, ConfigReadTracker reads,
            int ordinal, List<String> profiles, Function<String, @Nullable ConfigValue> otherSources,
            Supplier<Iterator<String>> names) {
        this.node = embedded.node();
        this.encryption = embedded.encryption();
        this.settings = embedded.settings();
        this.values = values;
        this.schema = schema;
        this.reads = reads;
        this.ordinal = ordinal;
        this.profiles = profiles;
        this.otherSources = otherSources;
        this.names = names;
        long revision = StartupValues.revision(values.setting());
        this.pinned = revision == 0 ? List.of() : node.state().asOf(revision).properties().values();
    }

    /**
     * A member starts if it can stay unready, because only running members can store a lost secret again.
     *
     * @throws ConfigurationException if the application reads a value that this node can't decrypt, and it can't do that
     */
    void failStartIfNeeded(boolean canBeProbed) {
        boolean startsAnyway = !node.isFollower() && canBeProbed;
        SortedMap<String, String> reasons = startsAnyway ? new TreeMap<>() : reasons(values.state().get());
        if (!reasons.isEmpty()) {
            String repair = node.isFollower() ? ""
                    : " If the key is lost, start with a new one and " + RaftConfigSettings.key("startup.values")
                            + "=none, and store the secrets again.";
            throw new ConfigurationException("The application does not start, because it would use other values in place of "
                    + "these stored secrets: " + PropertyName.shortened(reasons.keySet(), name -> name) + ". The first one "
                    + reasons.get(reasons.firstKey()) + "." + repair, Set.of(RaftConfigSettings.key("secrets.key")));
        }
    }

    /** Names them, and the way out; null if there are none. */
    @Nullable
    String describe(StateWithTrial state) {
        Set<String> unreadable = reasons(state).keySet();
        return unreadable.isEmpty() ? null
                : "the application uses other values in place of these stored secrets, which this node can't decrypt: "
                        + PropertyName.shortened(unreadable, name -> name)
                        + ". Restart it with their quarkus.raft-config.secrets.key. If that is lost, give all members a new "
                        + "key, and store the secrets again";
    }

    /** By stored name, why it can't be decrypted. */
    private SortedMap<String, String> reasons(StateWithTrial state) {
        SortedMap<String, String> reasons = new TreeMap<>();
        if (state.committed().unreadable().isEmpty() && pinned.isEmpty()) {
            return reasons;
        }
        Stream.concat(
                state.committed().unreadable().stream().flatMap(name -> Stream.ofNullable(node.state().find(name))),
                pinned.stream().filter(it -> RecordKind.isProperty(it.name()) && state.find(it.name()) == null))
                .filter(it -> wouldBeRead(it.name(), state))
                .forEach(it -> reasons.put(it.name(), encryption.whyUnreadable(it.value())));
        return reasons;
    }

    /** A name that other applications may read counts only if this one declares, deploys, has read or refers to it. */
    boolean wouldBeRead(String name, StateWithTrial state) {
        String profile = ParsedName.of(name).profile();
        String plain = ParsedName.of(name).withoutProfile();
        boolean isOverridden = profiles.stream().takeWhile(it -> !it.equals(profile))
                .anyMatch(stronger -> state.find(ParsedName.withProfile(stronger, plain)) != null);
        if (!ParsedName.of(name).isReadWith(profiles) || encryption.names().isProtected(name) || isOverridden) {
            return false;
        }
        ConfigValue deployed = deployed(plain);
        if (deployed != null && deployed.getValue() != null) {
            return deployed.getConfigSourceOrdinal() <= ordinal;
        }
        return isOwn(profile) || !schema.declarationsOf(plain).isEmpty() || reads.names().contains(plain)
                || isReferredTo(plain, state);
    }

    /** Code may look up a secret of its own application at any time. A store without followers has no other ones. */
    private boolean isOwn(@Nullable String profile) {
        boolean isShared = settings.isFollower() || settings.followersPort().isPresent();
        return !isShared || settings.application().filter(it -> it.equals(profile)).isPresent();
    }

    private @Nullable ConfigValue deployed(String name) {
        return ConfigReadTracker
                .unseen(() -> SecretKeys.doUnlocked(() -> Expressions.withoutExpansion(() -> otherSources.apply(name))));
    }

    /** An expression such as <code>${db.password:none}</code> would give its default. */
    private boolean isReferredTo(String plain, StateWithTrial state) {
        Set<String> ofDeployed = referredToByDeployed;
        if (ofDeployed == null) {
            List<String> all = new ArrayList<>();
            names.get().forEachRemaining(all::add);
            ofDeployed = referredTo(all.stream().filter(name -> ParsedName.of(name).profile() == null)
                    .flatMap(name -> Stream.ofNullable(deployed(name))).flatMap(it -> Stream.ofNullable(it.getValue())));
            referredToByDeployed = ofDeployed;
        }
        return ofDeployed.contains(plain) || referredTo(state.properties().values().stream()
                .filter(it -> it.value().contains(plain) && ParsedName.of(it.name()).isReadWith(profiles)).map(Property::value))
                .contains(plain);
    }

    private Set<String> referredTo(Stream<String> texts) {
        return texts.filter(value -> value.contains("${"))
                .flatMap(value -> PropertyReferences.in(value, this::deployed).stream())
                .collect(Collectors.toSet());
    }

    @Override
    public CompletableFuture<Void> update(StateWithTrial state) {
        SortedMap<String, String> reasons = reasons(state);
        reasons.forEach((name, reason) -> {
            if (!logged.contains(name)) {
                RaftConfigLog.LOG.keepsLastSecret(node.status().nodeName(), PropertyName.printable(name), reason);
            }
        });
        logged = reasons.keySet();
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public boolean rereads(String name) {
        return false;
    }

    @Override
    public Stream<RejectedValues> rejections() {
        Map<String, List<String>> byReason = new TreeMap<>();
        reasons(values.state().get()).forEach(
                (name, reason) -> byReason.computeIfAbsent(reason, it -> new ArrayList<>())
                        .add(ParsedName.of(name).withoutProfile()));
        return byReason.entrySet().stream()
                .map(it -> new RejectedValues("the application", "a secret " + it.getKey(), it.getValue()));
    }
}
