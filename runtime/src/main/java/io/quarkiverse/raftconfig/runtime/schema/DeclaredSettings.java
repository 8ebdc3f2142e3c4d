package io.quarkiverse.raftconfig.runtime.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.StorableSettings;

/** The {@link StorableSettings} of a build: its declarations with {@link DeclarationTrait#SETTING}. Immutable. */
public final class DeclaredSettings implements StorableSettings {

    private final Schema schema;
    private final Map<String, List<PropertyDeclaration>> byPlace;

    public DeclaredSettings(Schema schema) {
        this.schema = schema;
        this.byPlace = schema.declarations().stream().filter(it -> it.has(DeclarationTrait.SETTING))
                .collect(Collectors.groupingBy(PropertyDeclaration::declaredBy));
    }

    @Override
    public List<Setting> settingsOf(String name) {
        if (byPlace.isEmpty()) {
            return List.of();
        }
        List<Setting> settings = new ArrayList<>();
        for (PropertyDeclaration declared : schema.declarationsOf(name)) {
            if (declared.has(DeclarationTrait.SETTING)) {
                settings.add(setting(name, declared));
            }
        }
        return List.copyOf(settings);
    }

    /** Each key of a map is a setting, such as each header in {@code headers.*}. */
    private Setting setting(String name, PropertyDeclaration found) {
        String plain = ParsedName.of(name).withoutProfile();
        String profile = name.substring(0, name.length() - plain.length());
        String key = found.name().endsWith("*") ? plain.substring(found.name().length() - 1) : "";
        Map<Boolean, List<String>> byDefault = byPlace.getOrDefault(found.declaredBy(), List.of()).stream()
                .collect(Collectors.partitioningBy(it -> it.has(DeclarationTrait.DEFAULT),
                        Collectors.mapping(it -> profile + it.name().replace("*", key), Collectors.toList())));
        return new Setting(byDefault.getOrDefault(false, List.of()), byDefault.getOrDefault(true, List.of()));
    }
}
