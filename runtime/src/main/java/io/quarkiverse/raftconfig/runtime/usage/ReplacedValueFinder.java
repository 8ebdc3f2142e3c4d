package io.quarkiverse.raftconfig.runtime.usage;

import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.fleet.checks.model.ReplacedValue;
import io.quarkiverse.raftconfig.properties.name.EmbeddedPasswords;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.SourceNames;
import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.SysPropConfigSource;

/**
 * Finds the deployed values that one write replaces for the application on this node (docs/design/imports.md). May block. Not
 * thread-safe.
 */
public final class ReplacedValueFinder {
    /** The ordinal of {@code config/application.properties} beside the application. Environment variables have a higher one. */
    private static final int DEPLOYMENT_ORDINAL = 260;
    /** SmallRye Config names the source of a file after its URL. */
    private static final Pattern LOCATION = Pattern.compile("\\[source=(?:jar:)?(?:file|https?):/");
    /** The name of the file, with {@code config/} to tell it from the packaged one. A URL may have a password elsewhere. */
    private static final Pattern FILE = Pattern.compile("[=/:]((?:config/)?[^=/:?]+)(?:\\?.*)?]$");

    private final UsageReporter usageReporter;
    private final DeployedValues deployed;
    private final HypotheticalState before;
    private final HypotheticalState after;
    private final Shown shown;

    /** Which values the receiver may see. It never sees a secret. */
    public enum Shown {
        NONE,
        /** Only those that were packaged with the application, as in {@link DeployedValues#isHidden}. */
        PACKAGED,
        ALL
    }

    /**
     * @param before the stored properties before the write. Only their names matter
     * @param after the stored properties after it
     */
    public ReplacedValueFinder(UsageReporter usageReporter, HypotheticalState before, HypotheticalState after, Shown shown) {
        this.usageReporter = usageReporter;
        this.deployed = new DeployedValues(usageReporter);
        this.before = before;
        this.after = after;
        this.shown = shown;
    }

    /**
     * Null unless the application has a deployed value before the write, and a different stored one after it. Secrets always
     * count as different: otherwise a dry run would show whether a guess is correct.
     *
     * @param name that the write changes, with its profile
     * @param isSecret whether its new value is a secret, or an earlier one was. Only called if the name has a deployed value
     */
    public @Nullable ReplacedValue replacedBy(String name, BooleanSupplier isSecret) {
        Property written = after.find(name);
        if (written == null || before.find(name) != null || usageReporter.usageAnalyzer().isOfInactiveProfile(name)) {
            return null;
        }
        String plain = ParsedName.of(name).withoutProfile();
        OverrideResolver resolver = usageReporter.overrideResolver();
        OverrideResolver.Value old = deployed.orDefault(plain, resolver.valueInAnyForm(before, plain));
        if (old == null || old.winner().isReplicated() || !resolver.winnerIn(after, written, plain).is(name)) {
            return null;
        }
        String oldName = ParsedName.of(old.winner().name()).withoutProfile();
        boolean replacesElements = plain.equals(ParsedName.of(oldName).list());
        List<OverrideResolver.Value> parts = replacesElements ? resolver.elementsIn(before, plain) : List.of(old);
        String oldText = replacesElements ? asOneValue(parts) : old.text();
        boolean hasSecret = parts.stream().anyMatch(it -> deployed.isSecret(plain, it))
                || usageReporter.names().isSecret(oldName)
                || EmbeddedPasswords.areIn(String.valueOf(oldText)) || isSecret.getAsBoolean();
        // An element is not equal to its whole list, even if their texts are.
        boolean isSameForm = replacesElements || Objects.equals(ParsedName.of(oldName).list(), ParsedName.of(plain).list());
        if (!hasSecret && isSameForm && written.value().equals(oldText)) {
            return null;
        }
        boolean isShown = !hasSecret && shown != Shown.NONE && deployed.isKnown(plain)
                && parts.stream().noneMatch(it -> deployed.isHidden(plain, it, shown == Shown.ALL));
        return new ReplacedValue(isShown ? oldText : null, forPeople(String.valueOf(old.winner().source())), isOverride(old));
    }

    private static String asOneValue(List<OverrideResolver.Value> elements) {
        return elements.stream().map(it -> String.valueOf(it.text()).replace(",", "\\,")).collect(Collectors.joining(","));
    }

    /** Another source with a low ordinal may have the defaults of a library, so it is not an override. */
    private boolean isOverride(OverrideResolver.Value value) {
        String source = String.valueOf(value.winner().source());
        // CONFIG_ORDINAL can give the environment a lower ordinal.
        return !deployed.isPackaged(value) && (value.winner().ordinal() >= DEPLOYMENT_ORDINAL || LOCATION.matcher(source).find()
                || source.startsWith(EnvConfigSource.NAME) || source.startsWith(SysPropConfigSource.NAME));
    }

    private static String forPeople(String source) {
        Matcher file = FILE.matcher(source);
        return source.equals(SourceNames.DEFAULTS) ? ReplacedValue.DEFAULTS : file.find() ? file.group(1) : source;
    }
}
