package io.quarkiverse.raftconfig.properties.state;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.properties.command.Cause.Detail;
import io.quarkiverse.raftconfig.properties.command.Cause.Kind;
import io.quarkiverse.raftconfig.properties.command.EncryptedValue;
import io.quarkiverse.raftconfig.properties.command.PlannedTime.Clocks;

/**
 * Derives the {@link Cause} of a revision that was made before causes were stored. No other class reads a comment to find out
 * what happened.
 * <p>
 * Anybody could write these comments by hand. So the changes of a revision are checked too, where they can confirm it.
 */
final class CommentCauses {
    private static final String APPROVED = "proposed by ";

    /** An approval, and the exemptions of an administrator, put these words in front of a comment. */
    private static final String PREFIXES = "(?:" + APPROVED + "(?:(?!: ).)*: )?(?:without approval: |without a trial: )*";

    private static final Pattern OPERATION = Pattern.compile(PREFIXES
            + "(?:imported from (?<source>\\S+)(?: at (?<commit>\\S+))? \\((?<count>\\d{1,9}) propert(?:y|ies)\\)"
            + "|Rollback to revision (?<restored>\\d{1,18})|Undo of revision (?<undone>\\d{1,18})"
            + "|Retirement of (?<application>[\\w-]+))(?:$|: )");

    private CommentCauses() {
    }

    /**
     * @param revision with its internal names
     * @param loggedAtMillis the log's time at {@code revision}
     * @param made the proposal that it has made; null for none
     * @param ended the proposal that it has ended; null for none
     */
    static Cause of(Revision revision, long loggedAtMillis, @Nullable Proposal made, @Nullable Proposal ended) {
        String comment = Objects.requireNonNullElse(revision.comment(), "");
        Cause operation = operationIn(comment);
        Cause step = planStep(revision, operation, new Clocks(revision.at(), loggedAtMillis));
        if (step != null) {
            return step;
        } else if (operation.kind() == Kind.PLAN_DROP) {
            return Cause.CHANGE;
        } else if (made != null && made.stored().size() == revision.changes().size()) {
            return made.operation(operation).proposed();
        } else if (ended != null && comment.startsWith(APPROVED)) {
            return ended.operation(operation).approved(ended.by());
        } else if (ended != null && (comment.startsWith("rejected") || comment.startsWith("withdrawn"))) {
            int colon = comment.indexOf(": ");
            return Cause.of(comment.startsWith("rejected") ? Kind.REJECTION : Kind.WITHDRAWAL)
                    .with(Detail.PROPOSER, ended.by()).with(Detail.REASON, colon < 0 ? null : comment.substring(colon + 2));
        }
        return operation
                .revealing(revision.changes().stream().filter(CommentCauses::reveals).map(PropertyChange::name).toList());
    }

    /** Whether a secret becomes readable. It misses a secret that was removed earlier, or is only secret by another name. */
    private static boolean reveals(PropertyChange change) {
        Property before = change.before();
        Property after = change.after();
        return before != null && after != null && EncryptedValue.isEncrypted(before.value())
                && !EncryptedValue.isEncrypted(after.value()) && RecordKind.isProperty(change.name());
    }

    /** The {@link Cause#operation} that a comment names. A property keeps only the comment of its revision. */
    static Cause operationIn(@Nullable String comment) {
        if (comment == null) {
            return Cause.CHANGE;
        } else if (comment.startsWith(NextPlanStep.DROPPED)) {
            return Cause.of(Kind.PLAN_DROP).with(Detail.REASON, comment.substring(NextPlanStep.DROPPED.length()));
        }
        Matcher parts = OPERATION.matcher(comment);
        if (!parts.lookingAt()) {
            return Cause.CHANGE;
        } else if (parts.group("source") != null) {
            return Cause.of(Kind.IMPORT).with(Detail.SOURCE, parts.group("source")).with(Detail.COMMIT, parts.group("commit"))
                    .with(Detail.COUNT, parts.group("count"));
        } else if (parts.group("restored") != null) {
            return Cause.of(Kind.ROLLBACK).with(Detail.REVISION, parts.group("restored"));
        } else if (parts.group("undone") != null) {
            return Cause.of(Kind.UNDO).with(Detail.REVISION, parts.group("undone"));
        }
        return Cause.of(Kind.RETIREMENT).with(Detail.APPLICATION, parts.group("application"));
    }

    /** Null unless the revision is what {@link NextPlanStep} would have written at that time. */
    private static @Nullable Cause planStep(Revision revision, Cause named, Clocks now) {
        List<Plan> before = plans(revision, PropertyChange::before);
        if (before.isEmpty()) {
            return null;
        }
        List<Plan> after = plans(revision, PropertyChange::after);
        List<String> written = revision.changes().stream().map(PropertyChange::name).filter(it -> !Plans.KIND.has(it)).toList();
        for (Plan plan : plans(revision, it -> it.after() == null ? it.before() : null)) {
            PlannedChange change = plan.change();
            boolean begins = change.kind() == PlannedChange.Kind.BEGIN;
            boolean isOver = plan.due().isOver(now);
            if (named.kind() == Kind.PLAN_DROP && written.isEmpty() && begins && (isOver || now.wall().isAfter(change.at()))) {
                return named;
            } else if (isOver && revision.by().equals(change.by()) && Objects.equals(revision.comment(), Plans.comment(change))
                    && (change.value() == null || written.contains(change.name()))) {
                return Cause.of(begins ? Kind.PLAN_BEGIN : Kind.PLAN_END);
            }
        }
        boolean onlyShortens = revision.changes().size() == 2 * after.size()
                && after.stream().allMatch(plan -> before.stream().anyMatch(plan::isShortened));
        return onlyShortens ? Cause.of(Kind.PLAN_SHORTENING) : null;
    }

    private static List<Plan> plans(Revision revision, Function<PropertyChange, @Nullable Property> side) {
        return revision.changes().stream().filter(it -> Plans.KIND.has(it.name())).map(side).filter(Objects::nonNull)
                .map(Plan::of).filter(Objects::nonNull).toList();
    }
}
