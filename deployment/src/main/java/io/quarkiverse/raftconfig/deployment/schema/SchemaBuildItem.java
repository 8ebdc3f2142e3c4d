package io.quarkiverse.raftconfig.deployment.schema;

import java.util.List;

import io.quarkiverse.raftconfig.runtime.schema.Declaration;
import io.quarkiverse.raftconfig.runtime.schema.MappingRoot;
import io.quarkus.builder.item.SimpleBuildItem;

/** What the application declares. */
public final class SchemaBuildItem extends SimpleBuildItem {

    public final List<MappingRoot> roots;
    public final List<Declaration> declarations;

    SchemaBuildItem(List<MappingRoot> roots, List<Declaration> declarations) {
        this.roots = List.copyOf(roots);
        this.declarations = List.copyOf(declarations);
    }
}
