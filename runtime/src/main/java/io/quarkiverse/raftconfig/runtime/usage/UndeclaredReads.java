package io.quarkiverse.raftconfig.runtime.usage;

import java.util.List;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.SourceNames;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;

/**
 * The properties that the application reads with {@code Config}, and does not declare. The build finds the constant names.
 * A name that code computes may contain data of users, so it counts only if it is in a packaged file too. May block.
 */
record UndeclaredReads(UsageReporter usageReporter) {

    Stream<PropertyDeclaration> all() {
        Schema schema = usageReporter.schema();
        Stream<PropertyDeclaration> computed = usageReporter.overrideResolver().names()
                .filter(name -> !schema.isReadByName(name) && include(name))
                .map(name -> new PropertyDeclaration(name, ValueType.UNKNOWN, true, false, "Config", "getValue()", false, null,
                        List.of()).with(DeclarationTrait.READ_BY_NAME));
        return Stream.concat(schema.readsByName().filter(it -> include(it.name())), computed);
    }

    boolean include(String name) {
        Schema schema = usageReporter.schema();
        if (schema.isReadByName(name)) {
            return isUndeclared(name);
        }
        return usageReporter.usageAnalyzer().namesRead().contains(name) && !schema.isOfPlatform(name)
                && ParsedName.of(name).profile() == null && isUndeclared(name) && isInPackagedFile(name);
    }

    private boolean isUndeclared(String name) {
        return usageReporter.schema().declarationsOf(name).isEmpty() && usageReporter.names().canBeStored(name);
    }

    private boolean isInPackagedFile(String name) {
        OverrideResolver.Value value = usageReporter.overrideResolver().deployedValue(name);
        // Extensions add defaults for the names that their libraries read.
        return value != null && !SourceNames.DEFAULTS.equals(value.winner().source())
                && usageReporter.overrideResolver().isPackaged(value.winner());
    }
}
