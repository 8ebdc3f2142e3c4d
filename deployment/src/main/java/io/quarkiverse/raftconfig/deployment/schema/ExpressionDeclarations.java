package io.quarkiverse.raftconfig.deployment.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.IndexView;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.compat.QuarkusCompat;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.quarkus.arc.lookup.LookupIfProperty;
import io.quarkus.arc.lookup.LookupUnlessProperty;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.SysPropConfigSource;

/**
 * The properties that the application reads by expressions: {@code ${name}} in its configuration or in an annotation, for
 * instance of a scheduled method. They count as text here: what reads them decides whether a value fits.
 */
final class ExpressionDeclarations {
    private static final ValueType TEXT = ValueType.of(String.class.getName());
    /** An attribute of Bean Validation, which has its own expressions. */
    private static final String MESSAGE = "message";
    /** Libraries have such annotations, in which <code>${2}</code> stands for an argument. */
    private static final String LOG_MESSAGES = "org.jboss.logging.annotations.";
    /** Its annotations may have {@code {name}} instead. */
    private static final String SCHEDULER = "io.quarkus.scheduler.";
    /** The attributes of {@code @Scheduled} that can be live. */
    private static final Set<String> SCHEDULES = Set.of("cron", "every", "timeZone", "overdueGracePeriod");
    private static final Pattern WITH_DEFAULT = Pattern.compile("\\$?\\{[^:{}]+:([^{}]+)}");

    /** A call of the REST client fails if their value is empty, unless they have {@code required = false}. */
    private static final Set<String> READ_AT_EACH_CALL = Set.of(
            "org.eclipse.microprofile.rest.client.annotation.ClientHeaderParam",
            "io.quarkus.rest.client.reactive.ClientQueryParam",
            "io.quarkus.rest.client.reactive.ClientFormParam", "io.quarkus.rest.client.reactive.ClientBasicAuth");
    /** They have the name of a property, not an expression. */
    private static final Set<String> LOOKUPS = Set.of(LookupIfProperty.class.getName(), LookupUnlessProperty.class.getName());
    /** The lowest ordinal of application files. Lower ones are defaults of Quarkus and extensions. */
    private static final int APPLICATION_ORDINAL_MIN = 100;
    private static final String BUILD_SYSTEM = "PropertiesConfigSource[source=Build system]";

    private ExpressionDeclarations() {
    }

    /** @param jobsAreLive whether the schedules of jobs are live */
    static List<PropertyDeclaration> ofAnnotations(IndexView index, boolean jobsAreLive) {
        List<PropertyDeclaration> declarations = new ArrayList<>();
        for (ClassInfo type : index.getKnownClasses()) {
            for (AnnotationInstance annotation : type.annotations()) {
                withRepeated(annotation).forEach(it -> declarations.addAll(of(it, type, member(annotation), jobsAreLive)));
            }
        }
        return declarations;
    }

    /** The annotations in the container of a repeated one; any other annotation itself. */
    private static Stream<AnnotationInstance> withRepeated(AnnotationInstance annotation) {
        AnnotationValue value = annotation.value();
        boolean isContainer = value != null && annotation.values().size() == 1 && value.kind() == AnnotationValue.Kind.ARRAY
                && value.componentKind() == AnnotationValue.Kind.NESTED;
        return isContainer ? Stream.of(annotation.value().asNestedArray()) : Stream.of(annotation);
    }

    private static List<PropertyDeclaration> of(AnnotationInstance annotation, ClassInfo type, String member,
            boolean jobsAreLive) {
        String kind = annotation.name().toString();
        if (kind.startsWith(LOG_MESSAGES)) {
            return List.of();
        } else if (LOOKUPS.contains(kind)) {
            return List
                    .of(new PropertyDeclaration(annotation.value("name").asString(), TEXT, true, false, type.name().toString(),
                            member, false, null, List.of()).with(DeclarationTrait.LOOKED_UP));
        }
        boolean braces = kind.startsWith(SCHEDULER);
        boolean live = READ_AT_EACH_CALL.contains(kind);
        AnnotationValue required = annotation.value("required");
        boolean optional = !live || (required != null && !required.asBoolean());
        List<PropertyDeclaration> declarations = new ArrayList<>();
        for (AnnotationValue attribute : annotation.values()) {
            boolean getsNewValues = live || (jobsAreLive && braces && SCHEDULES.contains(attribute.name()));
            if (!attribute.name().equals(MESSAGE) && !(braces && isIgnored(attribute, annotation))) {
                String byDefault = braces ? defaultSchedule(attribute) : null;
                texts(attribute).flatMap(text -> names(braces && isInBraces(text) ? "$" + text.strip() : text).stream())
                        .map(name -> new PropertyDeclaration(name, TEXT, optional, getsNewValues, type.name().toString(),
                                member, false,
                                null,
                                List.of(), byDefault))
                        .map(it -> byDefault == null ? it : it.with(DeclarationTrait.SCHEDULE_WITH_DEFAULT))
                        .forEach(it -> declarations.add(getsNewValues && !live ? it.with(DeclarationTrait.MADE_LIVE) : it));
            }
        }
        return List.copyOf(declarations);
    }

    /** {@code 10m} for <code>every = "${sync.every:10m}"</code>; null if there is none, or if it is an expression. */
    private static @Nullable String defaultSchedule(AnnotationValue attribute) {
        if (!attribute.name().equals("cron") && !attribute.name().equals("every")) {
            return null;
        }
        Matcher expression = WITH_DEFAULT.matcher(attribute.asString().strip());
        return expression.matches() ? expression.group(1) : null;
    }

    /** Quarkus ignores {@code every} beside {@code cron}, and {@code timeZone} without it. */
    private static boolean isIgnored(AnnotationValue attribute, AnnotationInstance schedule) {
        AnnotationValue cron = schedule.value("cron");
        return attribute.name().equals(cron != null && !cron.asString().isEmpty() ? "every" : "timeZone");
    }

    /**
     * @param sources of the configuration while the application is built; those of the machine that builds it are left out
     * @param isLive whether a property is read again after a change, and with it what its expressions refer to
     */
    static List<PropertyDeclaration> ofConfiguration(Iterable<ConfigSource> sources, Predicate<String> isLive) {
        List<PropertyDeclaration> declarations = new ArrayList<>();
        for (ConfigSource source : ofApplication(sources)) {
            for (String property : source.getPropertyNames()) {
                String value = source.getValue(property);
                for (String name : names(value == null ? "" : value)) {
                    declarations.add(
                            new PropertyDeclaration(name, TEXT, true, isLive.test(ParsedName.of(property).withoutProfile()),
                                    PropertyDeclaration.CONFIGURATION, property, false, null, List.of()));
                }
            }
        }
        return declarations;
    }

    /** Without defaults, and without the sources of the machine that builds the application. */
    static List<ConfigSource> ofApplication(Iterable<ConfigSource> sources) {
        return StreamSupport.stream(sources.spliterator(), false)
                .filter(it -> !(it instanceof SysPropConfigSource) && !(it instanceof EnvConfigSource)
                        && !it.getName().equals(BUILD_SYSTEM) && it.getOrdinal() >= APPLICATION_ORDINAL_MIN)
                .toList();
    }

    private static Stream<String> texts(AnnotationValue value) {
        return switch (value.kind()) {
            case STRING -> Stream.of(value.asString());
            case ARRAY -> value.asArrayList().stream().flatMap(ExpressionDeclarations::texts);
            case NESTED -> value.asNested().values().stream().filter(it -> !it.name().equals(MESSAGE))
                    .flatMap(ExpressionDeclarations::texts);
            default -> Stream.empty();
        };
    }

    private static boolean isInBraces(String text) {
        return text.strip().startsWith("{") && text.strip().endsWith("}");
    }

    /** As SmallRye Config reads expressions; what has {@code ::} is a secret that a handler decrypts. */
    private static List<String> names(String text) {
        if (!text.contains("${")) {
            return List.of();
        }
        return QuarkusCompat.CURRENT.expression(text).getReferencedStrings().stream()
                .filter(name -> !name.isEmpty() && !name.contains("::")).toList();
    }

    private static String member(AnnotationInstance annotation) {
        AnnotationTarget target = annotation.target();
        return switch (target.kind()) {
            case METHOD -> target.asMethod().name() + "()";
            case METHOD_PARAMETER -> target.asMethodParameter().method().name() + "()";
            case FIELD -> target.asField().name();
            default -> "@" + annotation.name().withoutPackagePrefix();
        };
    }
}
