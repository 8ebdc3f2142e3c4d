package io.quarkiverse.raftconfig.it.fuzzing;

import java.io.IOException;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.quarkiverse.raftconfig.sim.NewSeed;

/** The short run: the same inputs in each build, and new ones each night. */
class SeededInputsTest {

    @ParameterizedTest
    @EnumSource
    void anInputGivesAResultOrARejectionAtACostInProportionToItsSize(Target target) throws IOException {
        checkInputs(target, Long.getLong("fuzz.seed", 1));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("fuzz")
    void theSameHoldsWithANewSeed(Target target, @NewSeed int seed) throws IOException {
        checkInputs(target, seed);
    }

    private static void checkInputs(Target target, long randomSeed) throws IOException {
        List<byte[]> seeds = target.seeds();
        InputGenerator inputs = new InputGenerator(target, seeds, randomSeed);

        for (byte[] seed : seeds) {
            Fuzzer.check(target, seed);
        }
        for (int i = 0; i < 100; i++) {
            Fuzzer.check(target, inputs.mutated());
        }
        for (int i = 0; i < 5; i++) {
            Fuzzer.check(target, inputs.large(16 << 10));
        }
    }

    @ParameterizedTest
    @EnumSource(names = { "JAVA_API", "FOLLOWER_WRITE", "FOLLOWER_FRAME", "BACKUP" })
    void aLongTextCostsNoMoreThanItsSize(Target target) throws IOException {
        for (byte[] input : target.parser.seeds("a" + "[0]".repeat(7_000), 1)) {
            Fuzzer.check(target, input);
        }
    }

    @Test
    void aRuleMayReferToALargeEvaluatorManyTimes() throws IOException {
        for (byte[] input : Target.FLAG.parser.seeds("a", 2_000)) {
            Fuzzer.check(Target.FLAG, input);
        }
    }
}
