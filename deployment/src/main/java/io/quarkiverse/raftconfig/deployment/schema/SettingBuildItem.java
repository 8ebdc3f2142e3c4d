package io.quarkiverse.raftconfig.deployment.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.eclipse.microprofile.config.spi.ConfigSource;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.quarkus.builder.item.MultiBuildItem;

/** A setting of another extension that can be stored because of {@code quarkus.raft-config.live}, with all its names. */
public final class SettingBuildItem extends MultiBuildItem {

    private final String owner;
    private final String member;
    private final ValueType type;
    private final boolean live;
    private final List<String> names;
    private final List<String> defaults;

    /**
     * @param owner a class; with {@code member}, it identifies the setting
     * @param live false if a new value needs a restart
     * @param names its own, the usual one first. They may end with the {@code *} of a map
     * @param defaults the names that count if none of its own has a value
     */
    SettingBuildItem(String owner, String member, ValueType type, boolean live, List<String> names, List<String> defaults) {
        this.owner = owner;
        this.member = member;
        this.type = type;
        this.live = live;
        this.names = names.stream().distinct().toList();
        this.defaults = List.copyOf(defaults);
    }

    /** @param sources of the configuration while the application is built */
    static List<PropertyDeclaration> declarations(List<SettingBuildItem> settings, Iterable<ConfigSource> sources) {
        Set<String> deployed = ExpressionDeclarations.ofApplication(sources).stream()
                .flatMap(it -> it.getPropertyNames().stream()).map(it -> ParsedName.of(it).withoutProfile())
                .collect(Collectors.toSet());
        return settings.stream().flatMap(it -> it.declarations(deployed).stream()).toList();
    }

    /**
     * People see one of its names: that in the application's files, if they have one. They see defaults if these are live or in
     * the files, because Fault Tolerance has dozens.
     *
     * @param deployed the names in these files, without profiles
     */
    private List<PropertyDeclaration> declarations(Set<String> deployed) {
        String shown = names.stream().filter(it -> isAmong(it, deployed)).findFirst().orElse(names.getFirst());
        List<PropertyDeclaration> all = new ArrayList<>();
        names.forEach(it -> all.add(declaration(it, it.equals(shown))));
        defaults.forEach(it -> all.add(declaration(it, live || isAmong(it, deployed)).with(DeclarationTrait.DEFAULT)));
        return all;
    }

    private PropertyDeclaration declaration(String name, boolean isShown) {
        PropertyDeclaration it = new PropertyDeclaration(name, type, true, live, owner, member, false, null, List.of())
                .with(DeclarationTrait.SETTING);
        return isShown ? it : it.with(DeclarationTrait.OTHER_NAME);
    }

    private static boolean isAmong(String declared, Set<String> names) {
        return declared.endsWith("*") ? names.stream().anyMatch(it -> isElement(declared, it)) : names.contains(declared);
    }

    /** Whether {@code declared} is a map, and {@code name} one of its keys. */
    static boolean isElement(String declared, String name) {
        return declared.endsWith(".*") && name.startsWith(declared.substring(0, declared.length() - 1));
    }
}
