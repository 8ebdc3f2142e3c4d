package io.quarkiverse.raftconfig.properties.state;

import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.pcollections.TreePMap;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;

/**
 * The names of properties that store a {@link Plan}, a {@link Proposal}, a {@link StoredToken} or a {@link StoredWebhook}.
 * Clients and the application never see them: they get plans and proposals, and properties, revisions and events without these
 * names.
 */
public final class InternalNames {
    /** They begin with one of these. A name that does may still be an ordinary one. */
    private static final List<String> PREFIXES = List.of(Plan.AT, Plan.UNTIL, Proposal.PREFIX, StoredToken.PREFIX,
            StoredWebhook.PREFIX);

    private static final List<String> PREFIXES_OF_PENDING = List.of(Plan.AT, Plan.UNTIL, Proposal.PREFIX);

    private InternalNames() {
    }

    public static boolean contain(String name) {
        return name.startsWith("%") && (Plans.isPlan(name) || Proposal.isStored(name) || isTokenOrWebhook(name));
    }

    /** Whether one of {@code changes} has such a name. */
    public static boolean areIn(List<Change> changes) {
        for (Change change : changes) {
            if (contain(change.name())) {
                return true;
            }
        }
        return false;
    }

    /** These are about no property, so no rule for properties applies to them. Their names end with their application. */
    public static boolean isTokenOrWebhook(String name) {
        return StoredToken.isStored(name) || StoredWebhook.isStored(name);
    }

    /** The property that a plan or a proposal with this name is about; {@code name} itself if it is an ordinary one. */
    public static String propertyOf(String name) {
        return name.startsWith("%") ? Plan.nameOf(Proposal.nameOf(name)) : name;
    }

    /** What rules must check instead of {@code change}: the value that it plans or proposes, under the name of its property. */
    public static Change meant(Change change) {
        return !contain(change.name()) ? change
                : new Change(propertyOf(change.name()), Proposal.checked(change).value(), change.expectation());
    }

    /** Those of {@code properties} that have such a name. */
    static Stream<Property> in(NavigableMap<String, Property> properties) {
        return ConfigTable.belowAny(PREFIXES, properties).stream().filter(it -> contain(it.name()));
    }

    /** The properties for which an encrypted value is planned or proposed. */
    static Set<String> withEncryptedValues(NavigableMap<String, Property> properties) {
        List<Property> pending = ConfigTable.belowAny(PREFIXES_OF_PENDING, properties);
        return pending.isEmpty() ? Set.of()
                : pending.stream().filter(it -> EncryptedValue.isEncrypted(it.value())).map(it -> propertyOf(it.name()))
                        .collect(Collectors.toSet());
    }

    static ConfigTable without(long revision, TreePMap<String, Property> properties) {
        TreePMap<String, Property> visible = properties;
        for (Property property : ConfigTable.belowAny(PREFIXES, properties)) {
            visible = contain(property.name()) ? visible.minus(property.name()) : visible;
        }
        return new ConfigTable(revision, visible);
    }

    /** A copy only of a part of a state. */
    static TreePMap<String, Property> persistent(NavigableMap<String, Property> properties) {
        return properties instanceof TreePMap<String, Property> tree ? tree : TreePMap.from(properties);
    }

    public static List<PropertyChange> without(List<PropertyChange> changes) {
        return changes.stream().noneMatch(it -> contain(it.name())) ? changes
                : changes.stream().filter(it -> !contain(it.name())).toList();
    }

    /** It may have no changes left. */
    static Revision without(Revision revision) {
        List<PropertyChange> changes = without(revision.changes());
        return changes.size() == revision.changes().size() ? revision
                : new Revision(revision.revision(), revision.by(), revision.at(), revision.comment(), changes);
    }
}
