package io.quarkiverse.raftconfig.sim;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives an {@code int} parameter of a nightly test the value of {@code -Dseeds.new}, or else a random positive number below
 * 2<sup>30</sup>. A test that needs several seeds counts up from it. A failure begins with the command that repeats the test.
 * <p>
 * Such a test may assert only what holds for every seed. Whether a run reaches a rare situation is a matter of chance, so
 * assert that with fixed seeds.
 */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(NewSeedExtension.class)
public @interface NewSeed {
}
