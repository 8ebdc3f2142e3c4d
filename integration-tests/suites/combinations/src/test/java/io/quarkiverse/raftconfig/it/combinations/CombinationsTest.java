package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Combination.Api.HTTP;
import static io.quarkiverse.raftconfig.it.combinations.Combination.Name.SECRET;
import static io.quarkiverse.raftconfig.it.combinations.Combination.Operation.IMPORT;
import static io.quarkiverse.raftconfig.it.combinations.Combination.Operation.REMOVE;
import static io.quarkiverse.raftconfig.it.combinations.Combination.Operation.ROLLBACK;
import static io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard.APPROVED;
import static io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard.TRIED;
import static io.quarkiverse.raftconfig.it.combinations.Combination.Through.FOLLOWER;
import static io.quarkiverse.raftconfig.it.combinations.Combination.Timing.NOW;
import static io.quarkiverse.raftconfig.it.combinations.Combination.Value.UNUSABLE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.quarkiverse.raftconfig.it.combinations.Combination.Api;
import io.quarkiverse.raftconfig.it.combinations.Combination.Attempts;
import io.quarkiverse.raftconfig.it.combinations.Combination.Name;
import io.quarkiverse.raftconfig.it.combinations.Combination.Operation;
import io.quarkiverse.raftconfig.it.combinations.Combination.Pipeline;
import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.it.combinations.Combination.Through;
import io.quarkiverse.raftconfig.it.combinations.Combination.Timing;
import io.quarkiverse.raftconfig.it.combinations.Combination.Value;

/**
 * Each {@link Combination} of the options of a write is rejected as the table says, or it is made as {@link Scenario} expects.
 */
@Tag("slow")
class CombinationsTest {

    /** What is rejected, according to the docs. In Java, 400 is an {@code IllegalArgumentException}, and 422 is a refusal. */
    private enum Rule {
        // safe-changes.md: plans
        FILES_AND_ROLLBACKS_ARE_NOT_PLANNED(400, "\"(at|until)\"|later",
                it -> (it.operation() == IMPORT || it.operation() == ROLLBACK) && it.timing() != NOW),
        // files.md
        A_CHANGE_BY_HAND_IS_NOT_OVERWRITTEN(409, "\"kind\":\"WRITTEN\"", it -> it.pipeline() == Pipeline.REJECTS_DRIFT),
        // safe-changes.md: trials and approvals
        A_ROLLBACK_IS_NOT_TRIED(400, "trial", it -> it.operation() == ROLLBACK && it.safeguard() == TRIED),
        A_LATER_BEGIN_IS_NOT_TRIED(400, "trial", it -> it.timing().beginsLater() && it.safeguard() == TRIED),
        ONLY_MEMBERS_BEGIN_TRIALS(422, "on a member", it -> it.through() == FOLLOWER && it.safeguard() == TRIED),
        ONLY_MEMBERS_TAKE_PROPOSALS(409, "to a member", it -> it.through() == FOLLOWER && needsApproval(it)),
        // followers.md
        FOLLOWERS_WRITE_NO_SECRETS(422, "can't write secrets",
                it -> it.through() == FOLLOWER && it.name().isSecret() && sendsValue(it)),
        // checks.md
        ONLY_MEMBERS_KNOW_WHAT_OTHERS_USE(422, "through a member",
                it -> it.through() == FOLLOWER && it.name() == Name.OWN_OF_FOLLOWER && it.pipeline() == Pipeline.GUARDED),
        OTHER_APPLICATIONS_CHECK_THE_VALUE(422, "application orders", it -> it.value() == UNUSABLE);

        private final int status;
        private final String reason;
        @SuppressWarnings("ImmutableEnumChecker")
        private final Predicate<Combination> rejects;

        /** @param reason a pattern for a part of the answer */
        Rule(int status, String reason, Predicate<Combination> rejects) {
            this.status = status;
            this.reason = reason;
            this.rejects = rejects;
        }

        static List<Rule> rejecting(Combination write) {
            return write.keepsOldValue() ? List.of() : Stream.of(values()).filter(it -> it.rejects.test(write)).toList();
        }

        boolean explains(Answer answer) {
            return answer.status() == status && Pattern.compile(reason).matcher(answer.toString()).find();
        }
    }

    /** Code of the application needs none. */
    private static boolean needsApproval(Combination write) {
        return write.safeguard() == APPROVED && write.api() == HTTP;
    }

    /** Plans and proposals have one, whatever they do. */
    private static boolean sendsValue(Combination write) {
        return write.timing() != NOW || needsApproval(write)
                || (write.operation() != ROLLBACK && write.operation() != REMOVE);
    }

    /**
     * All pairs of options among the writes that are made, so that no pair is used up by a rejected write. And all pairs for
     * each rule, among the writes that no other rule rejects.
     */
    static Stream<Combination> pairs() {
        return Combination.all().stream().collect(Collectors.groupingBy(it -> {
            List<Rule> rules = Rule.rejecting(it);
            return rules.size() > 1 ? "several" : rules.toString();
        }, TreeMap::new, Collectors.toList())).values().stream().map(Pairs::covering).flatMap(List::stream);
    }

    /** These faults needed more than two options, which the pairs may not have together. */
    static Stream<Combination> formerFaults() {
        return Stream.of(
                // The state renames the plan of a duration, and the secret in it could not be decrypted any more.
                overHttp(Name.SECRET, Operation.PUT, Safeguard.DIRECT),
                // Retries are answered from the history, which lacks the removal of an absent property.
                overHttp(Name.PLAIN, Operation.PATCH, Safeguard.DIRECT),
                overHttp(Name.PLAIN, Operation.PATCH, Safeguard.APPROVED));
    }

    private static Combination overHttp(Name name, Operation operation, Safeguard safeguard) {
        return new Combination(name, operation, Timing.WITH_AN_END, safeguard, Api.HTTP, Through.MEMBER, Attempts.RETRIED,
                Value.USABLE, Pipeline.NONE);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource({ "pairs", "formerFaults" })
    void allPairsOfOptionsWorkTogether(Combination write) {
        assertRejectedOrMade(write);
    }

    @Tag("combinations")
    @ParameterizedTest(name = "{0}")
    @MethodSource("io.quarkiverse.raftconfig.it.combinations.Combination#all")
    void allOptionsWorkTogether(Combination write) {
        assertRejectedOrMade(write);
    }

    private static void assertRejectedOrMade(Combination write) {
        List<Rule> rules = Rule.rejecting(write);
        try {
            if (write.name() == Name.OWN_OF_FOLLOWER && write.api() == HTTP) {
                assertThat(new Scenario(write).outcome(true)).as("the outcome with application=orders")
                        .isEqualTo(new Scenario(write).outcome(false));
            }
            Scenario scenario = new Scenario(write);
            if (write.keepsOldValue()) {
                scenario.keep();
            } else if (rules.isEmpty()) {
                scenario.make(needsApproval(write));
            } else {
                Answer answer = scenario.reject();
                assertThat(rules).as("the rules that explain %s", answer).anyMatch(it -> it.explains(answer));
            }
        } catch (AssertionError | RuntimeException e) {
            // Maven reports only the number of a parameterized test.
            throw new AssertionError(write + ": " + e.getMessage(), e);
        }
    }
}
