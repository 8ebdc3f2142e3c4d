package io.quarkiverse.raftconfig.runtime.boot;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

import jakarta.enterprise.inject.Any;
import jakarta.validation.Validator;

import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.cluster.disk.mapdb.MapDbAvailability;
import io.quarkiverse.raftconfig.compat.RunTimeConfigBuilder;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.DecryptedState;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.runtime.schema.ConstraintsWithoutBeans;
import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;
import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator.OfMethods;
import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator.Step;
import io.quarkiverse.raftconfig.runtime.schema.HypotheticalConfig;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDependents;
import io.quarkiverse.raftconfig.runtime.schema.ReleaseChecker;
import io.quarkiverse.raftconfig.runtime.schema.ReleaseFinding;
import io.quarkiverse.raftconfig.runtime.schema.ReleaseFinding.Kind;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.settings.SettingsReader;
import io.quarkiverse.raftconfig.runtime.settings.ValidatedSettings;
import io.quarkiverse.raftconfig.runtime.source.ConfigBuilderSettings;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.NameListingInterceptor;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.quarkiverse.raftconfig.tool.ExportFile;
import io.quarkiverse.raftconfig.tool.ReleaseReport;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.ImageMode;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.SmallRyeConfig;

/**
 * Builds the parts for the check of a release: the application's own configuration, with the values of an export in place of a
 * node. It runs once, in place of the start, so Quarkus has only done its static initialization.
 */
public final class ReleaseCheck {
    private final ClassLoader classes = Thread.currentThread().getContextClassLoader();
    private final RunTimeConfigBuilder builder = new RunTimeConfigBuilder();
    private final SecuritySettingsInterceptor security = new SecuritySettingsInterceptor();
    private final ConfigReadTracker reads = new ConfigReadTracker();
    private final NameListingInterceptor listing = new NameListingInterceptor();
    private final List<ReleaseFinding> findings = new ArrayList<>();
    private @Nullable Source created;

    private record Source(SourceSetup setup, NameRules names, ConfigBuilderSettings builderSettings, RaftConfigSource source) {
    }

    private record FoundSteps(List<Step> steps) implements ExtensionConfigValidator {
    }

    private ReleaseCheck() {
    }

    /** @throws ConfigurationException if the settings of this extension don't allow a check */
    public static ReleaseReport of(ExportFile export) {
        return new ReleaseCheck().run(export);
    }

    private ReleaseReport run(ExportFile export) {
        builder.withInterceptors(security, reads, listing).withSources((ConfigSourceFactory) this::createSource);
        SmallRyeConfig config = builder.install();
        Source parts = Objects.requireNonNull(created);
        RaftConfigSource source = parts.source;
        Schema schema = parts.setup.schema();
        SecuritySettingsInterceptor.readAll(config.getLatestPropertyNames().iterator(), config::getConfigValue);
        source.protectedNamesChanged();

        Map<String, String> values = new TreeMap<>(export.values());
        export.secrets().forEach(name -> values.putIfAbsent(name, ReleaseChecker.STAND_IN));
        List<Change> readable = readable(values, export.part(), parts);
        HypotheticalState state = HypotheticalState.EMPTY.after(readable);
        Set<String> secrets = export.secrets().stream().map(it -> ParsedName.of(it).withoutProfile())
                .collect(Collectors.toSet());

        var hypothetical = new HypotheticalConfig(schema, config, source, reads, parts.builderSettings, classes);
        // The checks of extensions find the stored names in the cache of the configuration.
        List<ExtensionConfigValidator> extensions = hypothetical.showing(state, () -> {
            var _ = config.getLatestPropertyNames();
            return extensionValidators();
        });
        var dependents = new PropertyDependents(schema, config, source, reads, () -> extensions);
        var constraints = new ConstraintsWithoutBeans(builder.getValidator(),
                () -> Arc.container().instance(Validator.class).get(),
                type -> !Arc.container().select(type, Any.Literal.INSTANCE).isUnsatisfied(), classes);
        findings.addAll(new ReleaseChecker(schema, config, hypothetical, dependents, constraints,
                new ReleaseChecker.Values(state, secrets, ArcBeans.earlyPlaces())).check());
        dependents.skippedValidators().forEach(this::addSkipped);
        addLimits(export.part());

        String build = parts.setup.settings()
                .applicationOr(() -> config.getOptionalValue("quarkus.application.name", String.class))
                + config.getOptionalValue("quarkus.application.version", String.class).map(" "::concat).orElse("");
        return new ReleaseReport(build, config.getProfiles(), readable.size(), findings);
    }

    /** @param part as {@link ExportFile#part} */
    private void addLimits(@Nullable String part) {
        findings.add(
                new ReleaseFinding(Kind.UNCHECKED, "temporary and planned values, and the settings quarkus.raft-config.*"));
        if (part == null) {
            findings.add(new ReleaseFinding(Kind.UNCHECKED,
                    "whether the export has all stored values. Only a file of raft-config export FILE says that"));
        } else if (!part.isEmpty()) {
            findings.add(new ReleaseFinding(Kind.UNCHECKED, "other stored values: the export has only " + part));
        }
    }

    private List<ConfigSource> createSource(ConfigSourceContext context) {
        ValidatedSettings settings = SettingsReader.readWithoutNode(context);
        Schema schema = isFollower(settings) ? Schema.of(classes) : Schema.of(classes).ofMember();
        NameRules names = settings.nameRules(schema.declaredNames(RecordKind::propertyOf, settings.application().orElse(null)));
        security.reportsTo(names);
        ConfigBuilderSettings builderSettings = ConfigBuilderSettings.of(builder);
        SourceSetup setup = SourceSetup.of(settings, schema, builderSettings, context);
        RaftConfigSource source = setup.createSource(DecryptedState.EMPTY::seen, names, Runnable::run, settings.timeLimits());
        security.guardsAgainst(source);
        listing.protects(source);
        created = new Source(setup, names, builderSettings, source);
        return List.of(source, source.lastValues());
    }

    /** The values that the application may get, under their stored names. The others become findings. */
    private List<Change> readable(Map<String, String> values, @Nullable String part, Source parts) {
        List<Change> readable = new ArrayList<>();
        Set<String> otherProfiles = new TreeSet<>();
        values.forEach((exported, value) -> {
            String name = storedName(exported, part, parts);
            if (!ParsedName.of(name).isReadWith(parts.setup.profiles())) {
                otherProfiles.add(Objects.requireNonNull(ParsedName.of(name).profile()));
            } else if (parts.names.isProtected(name)) {
                findings.add(new ReleaseFinding(Kind.UNREAD,
                        PropertyName.printable(exported) + " is protected, so its stored value is ignored"));
            } else {
                readable.add(new Change(name, value, Expectation.none()));
            }
        });
        if (!otherProfiles.isEmpty()) {
            requireName(parts.setup.settings(), otherProfiles);
            findings.add(new ReleaseFinding(Kind.UNCHECKED, "the values of other profiles or applications: "
                    + PropertyName.shortened(otherProfiles, "%"::concat)));
        }
        return readable;
    }

    /** The export of one application has its own properties without its name. */
    private static String storedName(String exported, @Nullable String part, Source parts) {
        return parts.setup.settings().application()
                .filter(it -> part != null && part.startsWith("%" + it + ".") && ParsedName.of(exported).profile() == null)
                .map(it -> ParsedName.withProfile(it, exported)).orElse(exported);
    }

    /** A follower usually has its name from its token. Without it, the check would miss all its own properties. */
    private static void requireName(ValidatedSettings settings, Set<String> otherProfiles) {
        if (isFollower(settings) && settings.application().isEmpty()
                && otherProfiles.stream().anyMatch(PropertyName::canNameApplication)) {
            throw new ConfigurationException("The export has the properties of applications, but the name of this one is not "
                    + "known. Set it in the environment variable QUARKUS_RAFT_CONFIG_APPLICATION. If it has none, set any name "
                    + "that the export lacks.", Set.of(key("application")));
        }
    }

    /** A build with only the client can't be a member, even if the check is not told what it follows. */
    private static boolean isFollower(ValidatedSettings settings) {
        return settings.isFollower() || MapDbAvailability.IS_MISSING;
    }

    private List<ExtensionConfigValidator> extensionValidators() {
        return ArcBeans.extensionValidators().stream()
                .map(it -> it instanceof OfMethods ofMethods ? new FoundSteps(stepsOf(ofMethods)) : it).toList();
    }

    private List<Step> stepsOf(OfMethods validator) {
        // In a native executable, reflection finds only some methods.
        if (ImageMode.current() == ImageMode.JVM) {
            return validator.stepsBeforeStart(ArcBeans.beanClasses());
        }
        addSkipped(validator.getClass().getName());
        return List.of();
    }

    private void addSkipped(String validator) {
        String extension = validator.substring(validator.lastIndexOf('.') + 1).replaceAll("^Live|ConfigValidator$", "")
                .replaceAll("(?<=\\p{Lower})(?=\\p{Upper})", " ");
        findings.add(new ReleaseFinding(Kind.UNCHECKED, "the values that the extension " + extension + " parses at its start"));
    }
}
