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

    private static final String REST_CLIENT = "quarkus.rest-client.";
    private static final String OF_EACH_CLIENT = "/mp-rest/followRedirects";

    /** Each once, although Quarkus may have read it with and without quotes. */
    Stream<PropertyDeclaration> all() {
        Schema schema = usageReporter.schema();
        Map<String, PropertyDeclaration> byBareName = new HashMap<>();
        Map<String, String> clients = clientKeys();
        usageReporter.usageAnalyzer().namesRead().stream().filter(it -> schema.isOfPlatform(it) && !it.contains("*"))
                .filter(schema::isOpened).flatMap(name -> shownNames(name, clients)).sorted().forEach(name -> {
                    List<PropertyDeclaration> places = schema.declarationsOf(name);
                    if (places.stream().allMatch(it -> it.name().contains("*"))) {
                        // The star of a map also matches other settings.
                        places.stream().max(Comparator.comparingInt(it -> it.name().length()))
                                .ifPresent(it -> byBareName.putIfAbsent(ParsedName.of(name).bare(), it.named(name)));
                    }
                });
        return byBareName.values().stream().filter(it -> usageReporter.names().canBeStored(it.name()));
    }

    /** By the name of the interface of each REST client, its {@code configKey}, or else that name. */
    private Map<String, String> clientKeys() {
        Map<String, String> keys = new HashMap<>();
        usageReporter.schema().declarations().stream().filter(it -> it.name().endsWith(OF_EACH_CLIENT))
                .forEach(it -> keys.merge(it.declaredIn(), it.name().replace(OF_EACH_CLIENT, ""),
                        (one, other) -> one.equals(it.declaredIn()) ? other : one));
        return keys;
    }

    /** Quarkus reads the settings of a client by its key, and by the full and the simple name of its interface. */
    private Stream<String> shownNames(String name, Map<String, String> clients) {
        for (var client : clients.entrySet()) {
            String type = client.getKey();
            String key = client.getValue();
            if (name.startsWith(quoted(type))) {
                String byKey = (key.contains(".") ? quoted(key) : REST_CLIENT + key + ".")
                        + name.substring(quoted(type).length());
                return Stream.of(isDeployed(name) && !isDeployed(byKey) ? name : byKey);
            } else if (isOf(key, name) || isOf(type.replaceFirst(".*[.$]", ""), name)) {
                return Stream.empty();
            }
        }
        return Stream.of(name);
    }

    private static boolean isOf(String client, String name) {
        return name.startsWith(quoted(client)) || name.startsWith(REST_CLIENT + client + ".");
    }

    private boolean isDeployed(String name) {
        return usageReporter.overrideResolver().deployedValue(name) != null;
    }

    private static String quoted(String client) {
        return REST_CLIENT + '"' + client + "\".";
    }
}
