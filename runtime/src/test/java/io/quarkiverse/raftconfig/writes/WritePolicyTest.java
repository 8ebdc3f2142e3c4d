package io.quarkiverse.raftconfig.writes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

/** The table of rules in {@code docs/contributing/architecture.md} is that of the code. */
class WritePolicyTest {
    private static final List<Column> COLUMNS = List.of(new Column("change", ChangeWrite.KIND.policy()),
            new Column("import", ImportWrite.KIND.policy()), new Column("approval", ApprovalWrite.POLICY),
            new Column("begin", BeginPlanWrite.KIND.policy()), new Column("undo", UndoWrite.KIND.policy()),
            new Column("rollback", RollbackWrite.POLICY), new Column("restore", RestoreWrite.POLICY),
            new Column("cancel", CancelPlanWrite.POLICY), new Column("retire", RetirementWrite.POLICY));
    private static final List<WritePolicy> WITHOUT_COLUMN = List.of(EndPlanWrite.KIND.policy(), EndProposalWrite.POLICY);

    private record Column(String title, WritePolicy policy) {
        String cell(WriteRule rule) {
            return policy.rulesFor(Write.Origin.JAVA).contains(rule) ? " yes "
                    : policy.rulesFor(Write.Origin.HTTP).contains(rule) ? " HTTP " : " ";
        }
    }

    @Test
    void theDocsShowEachRule() throws IOException {
        List<String> page = Files.readAllLines(Path.of("../docs/contributing/architecture.md"));
        assertThat(page).contains("| rule | requires | "
                + COLUMNS.stream().map(Column::title).collect(Collectors.joining(" | ")) + " | again on the member |");
        for (WriteRule rule : WriteRule.values()) {
            String cells = COLUMNS.stream().map(column -> column.cell(rule)).collect(Collectors.joining("|"));
            String follower = ChangeWrite.KIND.policy().rulesFor(Write.Origin.FOLLOWER).contains(rule) ? " yes " : " ";
            assertThat(page).filteredOn(it -> it.startsWith("| `" + rule + "` |")).singleElement().asString()
                    .endsWith(" |" + cells + "|" + follower + "|");
        }
    }

    @Test
    void theKindsWithoutAColumnHaveNoRules() {
        assertThat(kinds(WriteKind.class)).hasSize(COLUMNS.size() + WITHOUT_COLUMN.size());
        assertThat(WITHOUT_COLUMN).allSatisfy(policy -> assertThat(policy.rulesFor(Write.Origin.HTTP)).isEmpty());
    }

    /** So a policy reads in the order in which its rules are checked. */
    @Test
    void eachKindListsItsRulesStageByStage() {
        assertThat(COLUMNS).allSatisfy(
                column -> assertThat(column.policy().rulesFor(Write.Origin.HTTP)).map(WriteRule::stage).isSorted());
    }

    /** Otherwise they would never be checked. */
    @Test
    void aKindWithRulesThatNeedVerdictsAsksTheOtherApplications() {
        assertThat(COLUMNS).map(column -> column.policy().rulesFor(Write.Origin.HTTP))
                .filteredOn(rules -> rules.stream().anyMatch(it -> it.stage() == WriteRule.Stage.AFTER_CHECK_RESULTS))
                .isNotEmpty().allSatisfy(rules -> assertThat(rules).contains(WriteRule.OTHER_APPLICATIONS));
    }

    private static Stream<Class<?>> kinds(Class<?> type) {
        return type.isSealed() ? Stream.of(type.getPermittedSubclasses()).flatMap(WritePolicyTest::kinds) : Stream.of(type);
    }
}
