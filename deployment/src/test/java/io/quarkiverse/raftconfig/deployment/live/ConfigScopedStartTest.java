package io.quarkiverse.raftconfig.deployment.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import jakarta.annotation.PostConstruct;
import jakarta.inject.Inject;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkus.test.QuarkusUnitTest;

/** There is no old instance to keep, so the start fails, as with any bean that it needs. */
class ConfigScopedStartTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest().withEmptyApplication()
            .assertException(failure -> assertThat(failure).hasStackTraceContaining("the bank is closed"));

    @Inject
    Bank bank;

    @Test
    void aConstructorThatThrowsFailsTheStart() {
        fail("the application has started with " + bank);
    }

    @ConfigScoped
    public static class Bank {
        @PostConstruct
        void open() {
            throw new IllegalStateException("the bank is closed");
        }
    }
}
