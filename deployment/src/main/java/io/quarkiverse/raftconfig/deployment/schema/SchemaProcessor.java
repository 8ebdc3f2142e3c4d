package io.quarkiverse.raftconfig.deployment.schema;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jboss.jandex.IndexView;

import io.quarkiverse.raftconfig.deployment.RaftConfigEnabled;
import io.quarkiverse.raftconfig.deployment.beans.ApplicationCode;
import io.quarkiverse.raftconfig.deployment.beans.ConfigCallFinder;
import io.quarkiverse.raftconfig.deployment.beans.ConfigNameFinder;
import io.quarkiverse.raftconfig.deployment.beans.LiveInjectionPoints;
import io.quarkiverse.raftconfig.deployment.beans.LiveValueProcessor;
import io.quarkiverse.raftconfig.deployment.beans.NonReloadableBeansBuildItem;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.FixedSettings;
import io.quarkiverse.raftconfig.runtime.schema.MappingRoot;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.SchemaTextFormat;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig.Live;
import io.quarkus.arc.deployment.ConfigPropertyBuildItem;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;
import io.quarkus.arc.processor.InjectionPointInfo;
import io.quarkus.deployment.Capabilities;
import io.quarkus.deployment.annotations.BuildProducer;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;
import io.quarkus.deployment.builditem.ConfigMappingBuildItem;
import io.quarkus.deployment.builditem.ConfigPropertiesBuildItem;
import io.quarkus.deployment.builditem.ConfigurationBuildItem;
import io.quarkus.deployment.builditem.GeneratedResourceBuildItem;
import io.quarkus.deployment.builditem.nativeimage.NativeImageResourceBuildItem;
import io.quarkus.deployment.pkg.builditem.CurateOutcomeBuildItem;
import io.quarkus.maven.dependency.ResolvedDependency;

/** Adds the schema, which lists all properties that the application declares, to its resources. */
@BuildSteps(onlyIf = RaftConfigEnabled.class)
public final class SchemaProcessor {
    /** The properties of Quarkus: most are protected, or only Quarkus reads them. */
    private static final String PLATFORM = "quarkus.";
    /** The classes of extensions. They may inject settings that have no mapping. */
    private static final Pattern EXTENSION = Pattern.compile("io\\.(quarkus|smallrye)\\..*");

    @BuildStep
    SchemaBuildItem schema(ValidationPhaseBuildItem beans, List<ConfigMappingBuildItem> mappings,
            List<ConfigPropertiesBuildItem> classes, CombinedIndexBuildItem index, List<SettingBuildItem> settings,
            RaftConfigBuildTimeConfig config, Capabilities capabilities, NonReloadableBeansBuildItem nonReloadable,
            Optional<FlagsBuildItem> flags, ConfigurationBuildItem configuration,
            CurateOutcomeBuildItem application, List<ConfigPropertyBuildItem> checkedAtStart,
            BuildProducer<GeneratedResourceBuildItem> resources, BuildProducer<NativeImageResourceBuildItem> images) {
        ConstraintTexts constraints = new ConstraintTexts(index.getComputingIndex());
        List<PropertyDeclaration> declarations = new ArrayList<>();
        List<MappingRoot> roots = new ArrayList<>();
        LiveInjectionPoints points = new LiveInjectionPoints(beans.getContext().beans().collect(), nonReloadable,
                index.getComputingIndex(),
                config.makesLive(Live.MAPPINGS));
        ApplicationCode code = new ApplicationCode(index.getIndex());
        for (InjectionPointInfo point : beans.getContext().getInjectionPoints()) {
            declarations.addAll(new InjectedDeclarations(point, constraints, points, code).all());
        }
        for (ConfigMappingBuildItem mapping : mappings) {
            roots.add(new MappingRoot(mapping.getPrefix(), mapping.getConfigClass().getName(), false,
                    MappedDeclarations.constrained(mapping.getConfigClass(), mapping.getPrefix(), constraints)));
            declarations.addAll(declarationsOf(mapping, beans, points, constraints, index.getIndex()));
        }
        for (ConfigPropertiesBuildItem it : classes) {
            roots.add(new MappingRoot(it.getPrefix(), it.getConfigClass().getName(), true, List.of(it.getPrefix())));
            declarations.addAll(MappedDeclarations.ofClass(it.getConfigClass(), it.getPrefix(), constraints));
        }
        declarations.addAll(SpringDeclarations.in(index.getIndex(), constraints, checkedAtStart,
                beans.getContext().getInjectionPoints()));
        flags.ifPresent(it -> declarations.addAll(it.declarations(config.evaluateFlags())));
        declarations.addAll(CredentialsProcessor.declarations());
        Iterable<ConfigSource> sources = ConfigProvider.getConfig().getConfigSources();
        List<PropertyDeclaration> ofSettings = SettingBuildItem.declarations(settings, sources);
        declarations.addAll(ofSettings);
        RestClientDeclarations.in(index.getIndex(), beans).stream().filter(plain -> ofSettings.stream()
                .noneMatch(it -> it.name().equals(plain.name()) && it.declaredIn().equals(plain.declaredIn())))
                .forEach(declarations::add);
        declarations.addAll(
                ExpressionDeclarations.ofAnnotations(index.getIndex(), LiveJobsProcessor.areLive(config, capabilities)));
        PlatformSettings platform = new PlatformSettings(configuration.getReadResult(), application.getApplicationModel()
                .getRuntimeDependencies().stream().map(ResolvedDependency::getArtifactId).collect(Collectors.toSet()),
                constraints);
        // Quarkus reads its own settings once, also if a bean gets new instances of their mapping.
        Predicate<PropertyDeclaration> isOfPlatform = it -> it.name().startsWith(PLATFORM) && !it.has(DeclarationTrait.SETTING)
                && !it.has(DeclarationTrait.OTHER_NAME)
                && (it.mapped() || it.isExpression() || EXTENSION.matcher(it.declaredIn()).matches()
                        || platform.hasExtensionFor(it.name()));
        Set<String> live = declarations.stream().filter(it -> it.live() && !isOfPlatform.test(it))
                .map(PropertyDeclaration::name)
                .collect(Collectors.toSet());
        declarations.addAll(ExpressionDeclarations.ofConfiguration(sources, name -> live.contains(name)
                || ofSettings.stream().anyMatch(it -> it.live() && SettingBuildItem.isElement(it.name(), name))));
        declarations.removeIf(isOfPlatform);
        platform.libraries().forEach(declarations::add);
        declarations.addAll(platform.opened(config.open().orElse(List.of())));
        declarations.addAll(platform.tunable(declarations));
        roots.removeIf(it -> (it.prefix() + ".").startsWith(PLATFORM));
        List<PropertyDeclaration> withReads = Stream
                .of(declarations.stream(), listings(index.getIndex()), new ConfigNameFinder(code).declarations())
                .flatMap(it -> it).toList();
        resources.produce(new GeneratedResourceBuildItem(SchemaTextFormat.RESOURCE,
                SchemaTextFormat.write(roots, withReads).getBytes(StandardCharsets.UTF_8)));
        resources.produce(new GeneratedResourceBuildItem(FixedSettings.RESOURCE,
                SchemaTextFormat.write(List.of(), platform.phases()).getBytes(StandardCharsets.UTF_8)));
        images.produce(new NativeImageResourceBuildItem(SchemaTextFormat.RESOURCE, FixedSettings.RESOURCE));
        return new SchemaBuildItem(roots, declarations);
    }

    /** SmallRye Config caches the names, so nothing sees at run time who lists them. */
    private static Stream<PropertyDeclaration> listings(IndexView index) {
        return new ConfigCallFinder(index).classesThatListNames().stream()
                .map(type -> new PropertyDeclaration("*", ValueType.of(String.class), true, false, type, "", false, null,
                        List.of()).with(DeclarationTrait.LISTING));
    }

    private static List<PropertyDeclaration> declarationsOf(ConfigMappingBuildItem mapping, ValidationPhaseBuildItem beans,
            LiveInjectionPoints points, ConstraintTexts constraints, IndexView index) {
        Class<?> type = mapping.getConfigClass();
        String prefix = mapping.getPrefix();
        List<InjectionPointInfo> injecting = beans.getContext().getInjectionPoints().stream()
                .filter(it -> LiveInjectionPoints.injects(it, type, prefix)).toList();
        List<InjectionPointInfo> livePoints = injecting.stream().filter(it -> points.isLiveMapping(it, type, prefix)).toList();
        boolean isAskedFor = livePoints.stream().anyMatch(points::isAskedFor) || LiveValueProcessor.livePoints(beans)
                .anyMatch(it -> it.value("mapping").asBoolean() && it.value("type").asString().equals(type.getName())
                        && it.value("name").asString().equals(prefix));
        boolean live = isAskedFor || !livePoints.isEmpty();
        boolean isAlsoKept = live && (livePoints.size() < injecting.size()
                || livePoints.stream()
                        .anyMatch(it -> points.isUnwatched(it) || (points.isAskedFor(it) && points.isAlsoKept(it)))
                || new ConfigCallFinder(index).looksUp(type));
        return MappedDeclarations.ofMapping(type, prefix, live, constraints).stream()
                .map(it -> mapping.isStaticInitSafe() ? it.with(DeclarationTrait.STATIC_INIT) : it)
                .map(it -> isAlsoKept ? it.with(DeclarationTrait.ALSO_KEPT) : it)
                .map(it -> live && !isAskedFor ? it.with(DeclarationTrait.MADE_LIVE) : it).toList();
    }
}
