package io.quarkiverse.raftconfig.properties.state;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.RequestFingerprint;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;
import io.quarkiverse.raftconfig.properties.name.ParsedName;

/**
 * Changes that wait for the approval of a second person. As a {@link Plan}, they are stored as properties of a profile that no
 * application has, all in one revision, which identifies the proposal.
 *
 * <pre>
 * stored = "%proposal-" seal [ "-trial-" time ] [ "-at-" time ] [ "-until-" time ] [ removal ] [ "--" profile ] "." name
 * removal = "-remove" | "-retire", in each name of a proposal that retires an application
 * time   = 20261227T000000Z | a duration that begins with the approval, such as 10m
 * seal   = the beginning of a SHA-256 of the author and the rest of all names
 *
 * %proposal-0123456789abcdef-until-10m.shop.discount-percent = 20
 * </pre>
 *
 * A rollback or another write can bring back, change or remove some of these properties. Then the seal no longer matches, and
 * nobody can approve the rest, because it would have another author or lack a part.
 *
 * @param changes in the order of {@code stored}; null removes a property. Secrets are as in the state that was read
 * @param stored the names of the properties that store it
 * @param isIntact whether the seal fits
 */
public record Proposal(long revision, String by, Instant at, @Nullable String comment, Options options, List<Change> changes,
        List<String> stored, boolean isIntact) {

    public static final RecordKind KIND = new ProposalKind();

    private static final String PREFIX = "%proposal-";
    private static final int SEAL_LENGTH = 16;
    private static final Pattern STORED = Pattern.compile(PREFIX + "([0-9a-f]{" + SEAL_LENGTH + "})(?:-trial-(\\w+))?"
            + "(?:-at-(\\w+))?(?:-until-(\\w+))?(-remove|-retire)?(?:--([\\w+-]+))?\\.(.+)", Pattern.DOTALL);
    /** The value of a property that stores a removal. */
    private static final String REMOVED = "removed";
    private static final String RETIRE = "-retire";

    /**
     * How the changes are made after the approval. Each is null for none.
     *
     * @param trial how long instances try the values first, such as {@code 20s}
     * @param begins a time such as {@code 2026-12-27T00:00:00Z}, or a duration such as {@code 10m}
     * @param ends as {@code begins}, but a duration counts from the begin
     */
    public record Options(@Nullable String trial, @Nullable String begins, @Nullable String ends) {

        public static final Options NONE = new Options(null, null, null);

        private static Options of(Matcher stored) {
            return new Options(stored.group(2), shown(stored.group(3)), shown(stored.group(4)));
        }

        /** The reverse of {@link #stored}. */
        private static @Nullable String shown(@Nullable String time) {
            return time == null ? null
                    : time.replaceAll("(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d)Z", "$1-$2-$3T$4:$5:$6Z");
        }

        private String stored() {
            return stored("-trial-", trial) + stored("-at-", begins) + stored("-until-", ends);
        }

        private static String stored(String option, @Nullable String time) {
            return time == null ? "" : option + time.replaceAll("[:-]", "");
        }
    }

    /** @param end the revision in which somebody has approved, rejected or withdrawn the proposal; its cause says which */
    public record Ended(Proposal proposal, Revision end) {
    }

    /**
     * What an approval would change.
     *
     * @param cancelled the plans that it removes
     * @param planned those that it brings back, if it is a rollback
     */
    public record Difference(List<PropertyChange> changes, List<PlannedChange> cancelled, List<PlannedChange> planned) {
    }

    /** Whether the names that store proposals begin with {@code prefix}. */
    public static boolean areBelow(String prefix) {
        return PREFIX.startsWith(prefix);
    }

    /**
     * The write that proposes {@code write} instead of making it. It does not depend on the state, so a retry is the same
     * write. What the changes expect becomes a condition.
     *
     * @param write by a named caller, without compares
     */
    public static Transaction proposing(Transaction write, Options options) {
        return proposing(write, write.changes().stream()
                .map(it -> options.stored() + (it.value() == null ? "-remove" : "") + Plan.ending(it.name())).toList());
    }

    /** As {@link #proposing}, for a write that removes all properties and plans of an application, to retire it. */
    public static Transaction retiring(Transaction write) {
        return proposing(write, write.changes().stream().map(it -> RETIRE + Plan.ending(it.name())).toList());
    }

    /** @param names for each change, what follows the seal */
    private static Transaction proposing(Transaction write, List<String> names) {
        String start = PREFIX + seal(write.by(), names);
        List<Change> stored = new ArrayList<>();
        List<Compare> compares = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            Change change = write.changes().get(i);
            stored.add(new Change(start + names.get(i), Objects.requireNonNullElse(change.value(), REMOVED),
                    Expectation.none()));
            if (!(change.expectation() instanceof Expectation.None)) {
                compares.add(new Compare(change.name(), change.expectation()));
            }
        }
        return write.with(stored, List.of()).comparing(compares, List.of());
    }

    private static String seal(String by, Collection<String> names) {
        String sealed = by + "\n" + names.stream().sorted().collect(Collectors.joining("\n"));
        return RequestFingerprint.sha256(sealed.getBytes(StandardCharsets.UTF_8)).substring(0, SEAL_LENGTH);
    }

    /** All proposals, the newest first. */
    public static List<Proposal> in(PublishedState state) {
        return in(state.page(PREFIX, null, Integer.MAX_VALUE));
    }

    /** The proposal that was made at {@code revision}; null if it is not there any more. */
    public static @Nullable Proposal find(PublishedState state, long revision) {
        return in(state).stream().filter(it -> it.revision == revision).findFirst().orElse(null);
    }

    /** The proposals in {@code properties}, the newest first. */
    public static List<Proposal> in(Collection<Property> properties) {
        SortedMap<Long, List<Property>> byRevision = new TreeMap<>(Comparator.reverseOrder());
        properties.stream().filter(it -> KIND.has(it.name()))
                .forEach(it -> byRevision.computeIfAbsent(it.revision(), revision -> new ArrayList<>()).add(it));
        return byRevision.values().stream().map(Proposal::of).toList();
    }

    /** @param parts of one revision, at least one */
    private static Proposal of(List<Property> parts) {
        Property first = parts.getFirst();
        Options options = Options.NONE;
        List<Change> changes = new ArrayList<>();
        for (Property part : parts) {
            Matcher name = STORED.matcher(part.name());
            if (name.matches()) {
                options = Options.of(name);
                changes.add(new Change(Plan.nameIn(name), name.group(5) == null ? part.value() : null, Expectation.none()));
            }
        }
        String start = PREFIX + seal(first.modifiedBy(),
                parts.stream().map(it -> it.name().substring(PREFIX.length() + SEAL_LENGTH)).toList());
        return new Proposal(first.revision(), first.modifiedBy(), first.modifiedAt(), first.comment(), options, changes,
                parts.stream().map(Property::name).toList(), parts.stream().allMatch(it -> it.name().startsWith(start)));
    }

    /** Whether it can be approved: nobody has changed it or one of its properties since. */
    public boolean holds(PublishedState state) {
        return isIntact && changedSince(state).isEmpty();
    }

    /** Those of its {@link #names} that were changed after it was made. */
    List<String> changedSince(PublishedState state) {
        Set<String> changed = state.history().changedAfter(revision);
        String retired = retires();
        // A retirement removes all names of the application, so a name that was added later counts too.
        Stream<String> later = retired == null ? Stream.empty()
                : state.properties().keySet().stream()
                        .filter(name -> Plans.nameOf(name).startsWith(ParsedName.withProfile(retired, "")));
        return Stream.concat(changes.stream().map(Change::name), later).filter(name -> {
            Property now = state.find(name);
            return changed.contains(name) || (now != null && now.revision() >= revision);
        }).map(Plans::nameOf).distinct().toList();
    }

    Difference differenceFrom(PublishedState state) {
        Difference found = new Difference(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (Change change : changes) {
            String value = change.value();
            Property now = state.find(change.name());
            Property then = value == null ? null : new Property(change.name(), value, revision, revision, 1, by, at, comment);
            Property either = then == null ? now : then;
            PlannedChange plan = either == null ? null : Plans.of(either);
            if (plan != null) {
                (then == null ? found.cancelled : found.planned).add(plan);
            } else if (either != null && RecordKind.isProperty(change.name())) {
                found.changes.add(new PropertyChange(change.name(), now, then));
            }
        }
        return found;
    }

    /** The application that its approval retires; null for any other proposal. */
    public @Nullable String retires() {
        return stored.getFirst().startsWith(RETIRE, PREFIX.length() + SEAL_LENGTH) ? ParsedName.of(names().getFirst()).profile()
                : null;
    }

    /** What it proposes: a retirement if its names say so, and otherwise {@code named}. */
    Cause operation(Cause named) {
        String retired = retires();
        if (retired != null) {
            return Cause.of(Cause.Kind.RETIREMENT).with(Cause.Detail.APPLICATION, retired);
        }
        // Below feature level 9, the author's comment may look like that of a plan step, which nobody can propose.
        return named.isPlanStep() ? Cause.CHANGE : named;
    }

    /** Whether {@code caller} has made it. Case is ignored, because some identity providers ignore it. */
    public boolean isBy(String caller) {
        return by.equalsIgnoreCase(caller);
    }

    /** The names of the properties that it changes. Removing a plan counts as a change of its property. */
    public List<String> names() {
        return changes.stream().map(it -> Plans.nameOf(it.name())).toList();
    }

    /** Whether all its {@link #names} begin with {@code prefix}. */
    public boolean isBelow(String prefix) {
        return names().stream().allMatch(name -> name.startsWith(prefix));
    }

    /** The changes that remove it. They fail if it is no longer stored. */
    public List<Change> removal() {
        return stored.stream().map(it -> new Change(it, null, Expectation.revision(revision))).toList();
    }

    /** Without the values: they may be secret. */
    @Override
    public String toString() {
        return "Proposal[" + revision + " by " + by + ", " + changes.size() + " changes]";
    }

    static final class ProposalKind extends RecordKind {
        private ProposalKind() {
            super(List.of(PREFIX), Owner.OF_PROPERTY, Visibility.HIDDEN, Encryption.AS_PROPERTY,
                    OnRollback.KEPT_BY_TRANSACTION, OnExport.LEFT_OUT, ForFollowers.WITHHELD);
        }

        @Override
        public boolean has(String name) {
            return name.startsWith(PREFIX) && STORED.matcher(name).matches();
        }

        /** The proposed change may be that of a plan. */
        @Override
        String propertyIn(String name) {
            Matcher parts = STORED.matcher(name);
            return parts.matches() ? Plan.nameOf(Plan.nameIn(parts)) : name;
        }

        /** The value of a stored removal is only a placeholder. */
        @Override
        @Nullable
        String valueIn(Change change) {
            Matcher parts = STORED.matcher(change.name());
            return parts.matches() && parts.group(5) != null ? null : change.value();
        }

        @Override
        public String describeChange(String name, boolean isRemoved) {
            return (isRemoved ? "end the proposal for " : "propose a change of ") + propertyIn(name);
        }

        /** A proposal stays if it also changes the properties of other owners. */
        @Override
        public Stream<Change> retirement(String application, PublishedState state) {
            return in(state).stream().filter(it -> it.isBelow(ParsedName.withProfile(application, "")))
                    .flatMap(it -> it.removal().stream());
        }
    }
}
