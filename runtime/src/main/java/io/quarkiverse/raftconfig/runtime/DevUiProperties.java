package io.quarkiverse.raftconfig.runtime;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.NotFollowed;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.RaftConfigException;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.fleet.checks.model.PropertyUsage;
import io.quarkiverse.raftconfig.properties.name.EmbeddedPasswords;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.runtime.boot.EmbeddedNode;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.DeclaredValueValidator;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.quarkiverse.raftconfig.runtime.usage.DeployedValues;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;

/**
 * Lists and changes properties for the page in the Dev UI, which calls the public methods on a worker thread. It checks no
 * rights, so it is a bean only in local dev mode.
 */
public class DevUiProperties {
    private static final WriteOptions OPTIONS = WriteOptions.DEFAULTS.withBy("Dev UI").awaitingBeans();

    private final EmbeddedNode embedded;
    private final List<String> profiles;
    private final boolean isFollower;
    private final LiveComponentRegistry components;
    private final ConfigStore store;
    private final UsageReporter usageReporter;
    private final DeclaredValueValidator values;
    private final DeployedValues deployed;

    /** @param follow the addresses of the store, if this node follows one */
    public record Listing(boolean readOnly, List<String> follow, List<Row> rows) {
    }

    /**
     * @param name as the application asks for it; with its profile if that is not active
     * @param storedAs the name of the stored property; null if there is none
     * @param value what the application gets; null if there is none, or if it is hidden
     * @param source of the value; null if there is no value
     * @param allowed describes the valid values; null if nothing declares the name
     * @param notes why the application does not use the stored value
     */
    public record Row(String name, @Nullable String storedAs, @Nullable String value, boolean hidden, @Nullable String source,
            String effect, @Nullable String allowed, List<String> notes) {
    }

    /** @param problem null if the change was made, and the beans have it */
    public record Outcome(boolean changed, @Nullable String problem) {
    }

    DevUiProperties(EmbeddedNode embedded, ApplicationBuild build, LiveComponentRegistry components, ConfigStore store,
            UsageReporter usageReporter, DeclaredValueValidator values) {
        this.embedded = embedded;
        this.profiles = build.profiles();
        this.isFollower = embedded.node().isFollower();
        this.components = components;
        this.store = store;
        this.usageReporter = usageReporter;
        this.values = values;
        this.deployed = new DeployedValues(usageReporter);
    }

    /** The declared and the stored properties, by name. A follower leaves out those of other applications and profiles. */
    public Listing list() {
        ClientVisibleState state = embedded.node().state().visible();
        Stream<String> stored = state.table().properties().keySet().stream().map(ParsedName::of)
                .filter(it -> !isFollower || it.isReadWith(profiles))
                .map(it -> it.isReadWith(profiles) ? it.withoutProfile() : it.toString());
        return new Listing(isFollower, embedded.settings().follow(),
                Stream.concat(declared(), stored).distinct().sorted().map(name -> row(name, state)).toList());
    }

    public Outcome put(String name, String value) {
        // The page can't ask whether a password is secret, and only the developer reads this store.
        boolean isReadable = EmbeddedPasswords.areIn(value)
                && !embedded.encryption().hiddenIn(embedded.node().state()).concern(name);
        return write(() -> store.put(name, value, isReadable ? OPTIONS.withSecret(false) : OPTIONS));
    }

    public Outcome remove(String name) {
        return write(() -> store.delete(name, OPTIONS));
    }

    private Outcome write(Runnable write) {
        // The store may accept writes of this follower, and they would reach all instances of the application.
        if (isFollower) {
            return new Outcome(false, "This application follows a store. Change the value in the console of that store.");
        }
        try {
            write.run();
            return new Outcome(true, null);
        } catch (RaftConfigException e) {
            return new Outcome(e instanceof NotFollowed, e.getMessage());
        }
    }

    /** Without a list or map that has no value as a whole, but only elements, and without elements that a whole hides. */
    private Stream<String> declared() {
        List<String> names = deployed.names("").filter(it -> !usageReporter.overrideResolver().isHiddenByWhole(it))
                .filter(it -> !isUntouchedSetting(it)).toList();
        Set<String> withElements = names.stream().map(it -> ParsedName.of(it).around()).collect(Collectors.toSet());
        return names.stream()
                .filter(it -> usageReporter.schema().isSingle(it) || usageReporter.overrideResolver().value(it) != null
                        || !(usageReporter.schema().isMappedMap(it) || withElements.contains(it)));
    }

    /** Dozens of these would bury the application's own properties. */
    private boolean isUntouchedSetting(String name) {
        if (usageReporter.schema().declarationsOf(name).stream().noneMatch(it -> it.has(DeclarationTrait.TUNABLE))) {
            return false;
        }
        OverrideResolver.Value value = usageReporter.overrideResolver().value(name);
        return value == null || value.winner().ordinal() == Integer.MIN_VALUE;
    }

    private Row row(String name, ClientVisibleState state) {
        List<Property> candidates = Stream
                .concat(profiles.stream().map(it -> ParsedName.withProfile(it, name)), Stream.of(name))
                .map(state::find).filter(Objects::nonNull).toList();
        Property stored = candidates.isEmpty() ? null : candidates.getFirst();
        boolean isSecret = usageReporter.names().isSecret(name) || !usageReporter.names().canBeStored(name)
                || candidates.stream().anyMatch(embedded.encryption()::isSecret);
        List<PropertyDeclaration> declarations = usageReporter.schema().declarationsOf(name);
        String allowed = declarations.isEmpty() ? null : allowed(declarations.getFirst());
        PropertyUsage usage = usageReporter.of(name);
        if (stored != null && usageReporter.usageAnalyzer().isOfInactiveProfile(name)) {
            return new Row(name, name, isSecret ? null : stored.value(), isSecret, "stored", "unused", allowed,
                    List.of("Its profile is not active."));
        }
        OverrideResolver.Value used = deployed.orDefault(name, usageReporter.overrideResolver().value(name));
        boolean isHidden = isSecret || (used != null && !isShown(name, used));
        return new Row(name, stored == null ? null : stored.name(), used == null || isHidden ? null : used.text(), isHidden,
                used == null ? null : source(used.winner()), usage.effect().toString(), allowed,
                stored == null ? List.of() : notes(stored, usage));
    }

    private boolean isShown(String name, OverrideResolver.Value value) {
        return !deployed.isHidden(name, value, true)
                && (value.winner().isReplicated() || embedded.settings().mapping().console().otherValues());
    }

    private String allowed(PropertyDeclaration declaration) {
        return Stream.concat(Stream.of(values.allowed(declaration)), declaration.constraints().stream())
                .collect(Collectors.joining(", "));
    }

    private static @Nullable String source(OverrideResolver.Winner winner) {
        String ofDeployed = winner.ordinal() == Integer.MIN_VALUE ? "default" : winner.source();
        return winner.isReplicated() ? "stored" : ofDeployed;
    }

    private List<String> notes(Property stored, PropertyUsage usage) {
        OverrideResolver.Winner winner = usageReporter.overrideResolver().winner(stored,
                ParsedName.of(stored.name()).withoutProfile());
        Stream<String> overridden = winner.source() == null || winner.is(stored.name()) ? Stream.empty()
                : Stream.of(
                        "The stored value is overridden by " + (winner.isReplicated() ? winner.name() : winner.source()) + ".");
        Stream<String> rejected = components.rejections().stream()
                .flatMap(it -> Stream.ofNullable(it.among(List.of(stored.name())))).map(RejectedValues::description)
                .map(it -> "Rejected by " + it + ".");
        Stream<String> typo = Stream.ofNullable(usage.didYouMean()).map(it -> "Did you mean " + it + "?");
        return Stream.of(overridden, rejected, typo).flatMap(it -> it).toList();
    }
}
