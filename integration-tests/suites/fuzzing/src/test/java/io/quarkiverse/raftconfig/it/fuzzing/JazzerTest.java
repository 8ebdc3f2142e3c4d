package io.quarkiverse.raftconfig.it.fuzzing;

import java.io.IOException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.quarkiverse.raftconfig.sim.NewSeed;

/** The long run, in the part {@code fuzz}. */
@Tag("fuzz")
class JazzerTest {

    @ParameterizedTest
    @MethodSource("io.quarkiverse.raftconfig.it.fuzzing.Fuzzer#chosen")
    void noInputIsFoundThatFails(Target target, @NewSeed int seed) throws IOException, InterruptedException {
        Fuzzer.run(target, seed);
    }
}
