package io.quarkiverse.raftconfig.runtime.usage;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.Schema;

/**
 * The settings of named data sources, clients and the like. The schema has a {@code *} in place of such a name, but the start
 * of Quarkus has read each setting under its full name. May block.
 */
record NamedSettings(UsageReporter usageReporter) {

    /** Each once, although Quarkus may have read it with and without quotes. */
    Stream<PropertyDeclaration> all() {
        Schema schema = usageReporter.schema();
        Map<String, PropertyDeclaration> byBareName = new HashMap<>();
        usageReporter.usageAnalyzer().namesRead().stream().filter(it -> schema.isOfPlatform(it) && !it.contains("*"))
                .filter(schema::isOpened).sorted().forEach(name -> {
                    List<PropertyDeclaration> places = schema.declarationsOf(name);
                    if (places.stream().allMatch(it -> it.name().contains("*"))) {
                        // The star of a map also matches other settings.
                        places.stream().max(Comparator.comparingInt(it -> it.name().length()))
                                .ifPresent(it -> byBareName.putIfAbsent(ParsedName.of(name).bare(), it.named(name)));
                    }
                });
        return byBareName.values().stream().filter(it -> usageReporter.names().canBeStored(it.name()));
    }
}
