package io.quarkiverse.raftconfig.writes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

/** The table of rules in {@code docs/architecture.md} is that of the code. */
class WritePolicyTest {
    private static final List<Write.Kind> COLUMNS = List.of(Write.Kind.CHANGE, Write.Kind.IMPORT, Write.Kind.APPROVAL,
            Write.Kind.BEGIN, Write.Kind.UNDO, Write.Kind.ROLLBACK, Write.Kind.RESTORE, Write.Kind.CANCEL, Write.Kind.RETIRE);

    @Test
    void theDocsShowEachRule() throws IOException {
        List<String> page = Files.readAllLines(Path.of("../docs/architecture.md"));
        assertThat(page).contains("| rule | requires | "
                + COLUMNS.stream().map(it -> it.name().toLowerCase(Locale.ROOT)).collect(Collectors.joining(" | "))
                + " | again on the member |");
        for (WriteRule rule : WriteRule.values()) {
            String cells = COLUMNS.stream().map(kind -> cell(rule, kind)).collect(Collectors.joining("|"));
            String follower = WritePolicy.of(Write.Kind.CHANGE, Write.Origin.FOLLOWER).contains(rule) ? " yes " : " ";
            assertThat(page).filteredOn(it -> it.startsWith("| `" + rule + "` |")).singleElement().asString()
                    .endsWith(" |" + cells + "|" + follower + "|");
        }
    }

    @Test
    void theKindsWithoutAColumnHaveNoRules() {
        assertThat(Write.Kind.values()).filteredOn(it -> !COLUMNS.contains(it))
                .containsExactly(Write.Kind.END, Write.Kind.UPKEEP)
                .allSatisfy(kind -> assertThat(WritePolicy.of(kind, Write.Origin.HTTP)).isEmpty());
    }

    private static String cell(WriteRule rule, Write.Kind kind) {
        return WritePolicy.of(kind, Write.Origin.JAVA).contains(rule) ? " yes "
                : WritePolicy.of(kind, Write.Origin.HTTP).contains(rule) ? " HTTP " : " ";
    }
}
