package io.quarkiverse.raftconfig.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Proves that the simulation and the tests can fail: each of these bugs, alone, is caught by what should catch it. */
class MutantsTest {
    private static final SourceCompiler COMPILER = new SourceCompiler();

    /** Those for which the simulation takes longest: if a test catches them too, only that is run. */
    private static final String SLOW = "9|12|14|17b|19|27|30|40|42|44|S3|S8|S14";

    /**
     * {@code -Draft.mutants} chooses those with a number that it matches, such as {@code .*} for all, with all their judges.
     */
    private static final @Nullable String CHOSEN = System.getProperty("raft.mutants");

    static List<Mutant> mutants() {
        return Mutant.all().stream().filter(mutant -> CHOSEN == null || mutant.number().matches(CHOSEN)).toList();
    }

    private static List<Judge> judges(Mutant mutant) {
        List<Judge> tests = mutant.judges().stream().filter(Judge.Test.class::isInstance).toList();
        return CHOSEN != null || tests.isEmpty() || !mutant.number().matches(SLOW) ? mutant.judges() : tests;
    }

    private static List<Long> seeds() {
        return Mutant.all().stream().flatMap(mutant -> mutant.judges().stream())
                .flatMap(judge -> judge instanceof Judge.Simulation simulation ? Stream.of(simulation.seed()) : Stream.empty())
                .distinct().toList();
    }

    @ParameterizedTest
    @MethodSource("mutants")
    @Tag("mutants")
    void isCaught(Mutant mutant) {
        Trial trial = Trial.of(mutant, COMPILER);
        for (Judge judge : judges(mutant)) {
            assertThat(trial.verdict(judge)).as("%s, by %s", mutant, judge).isNotNull().contains(judge.says());
        }
    }

    /** A mutant that is caught proves nothing if what is sound is caught, too. (The tests that judge are part of the build.) */
    @Test
    @Tag("mutants")
    void whatIsSoundIsNotCaught() {
        Trial sound = Trial.ofSoundSources();
        assertThat(seeds()).isNotEmpty().allSatisfy(seed -> assertThat(sound.verdictOfSeed(seed)).as("seed %d", seed).isNull());
    }

    /** An ordinary build finds what a change of the sources has broken here, before the part {@code mutants}. */
    @Test
    void allFitTheSources() {
        assertThat(Mutant.all()).allSatisfy(mutant -> assertThat(mutant.sources()).isNotEmpty());
    }

    /** The list of the bugs that must be caught has 48 numbers. */
    @Test
    void noneOfTheListIsForgotten() {
        Set<String> there = Mutant.all().stream().map(Mutant::number).collect(Collectors.toSet());
        IntStream.rangeClosed(1, 48).forEach(number -> assertThat(there).contains(String.valueOf(number)));
        assertThat(there).hasSameSizeAs(Mutant.all());
    }

    @Test
    void theExamplesInTheDocumentationAreUpToDate() throws IOException {
        List<String> examples = Files.readAllLines(Path.of("../docs/contributing/testing.md")).stream()
                .filter(line -> line.matches("\\| [A-Z]?\\d+[a-z]? \\|.*")).toList();
        assertThat(examples).isNotEmpty().isSubsetOf(Mutant.all().stream().map(Mutant::row).toList());
    }

    @Test
    void aMutantThatIsNoneIsNotCaught() {
        Mutant none = Mutant.parse("none", """
                0: nothing is wrong
                caught by test raft.QuorumTest#ofABlankMembershipNobodyDecides: nothing

                raft/Quorum.java
                <<<<
                        return count > voters.size() / 2;
                ====
                        return voters.size() / 2 < count;
                >>>>
                """);
        assertThat(Trial.of(none, COMPILER).verdict(none.judges().getFirst())).isNull();
    }

    @Test
    void aMutantThatNoLongerFitsIsNamed() {
        Mutant old = Mutant.parse("old", """
                0: something was wrong once
                caught by test raft.QuorumTest#ofABlankMembershipNobodyDecides: nothing

                raft/Quorum.java
                <<<<
                        return count > voters.size() / 3;
                ====
                >>>>
                """);
        assertThatThrownBy(old::sources).hasMessageContaining("mutant old no longer fits raft/Quorum.java")
                .hasMessageContaining("voters.size() / 3");
    }
}
