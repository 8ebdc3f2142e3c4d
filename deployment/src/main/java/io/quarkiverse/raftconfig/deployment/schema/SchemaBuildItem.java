package io.quarkiverse.raftconfig.deployment.schema;

import java.util.List;

import io.quarkiverse.raftconfig.runtime.schema.MappingRoot;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkus.builder.item.SimpleBuildItem;

/** What the application declares. */
public final class SchemaBuildItem extends SimpleBuildItem {

    public final List<MappingRoot> roots;
    public final List<PropertyDeclaration> declarations;

    SchemaBuildItem(List<MappingRoot> roots, List<PropertyDeclaration> declarations) {
        this.roots = List.copyOf(roots);
        this.declarations = List.copyOf(declarations);
    }
}
