package io.quarkiverse.raftconfig.runtime.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import jakarta.validation.Validation;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Refused.Violation;
import io.quarkiverse.raftconfig.log.Logged;
import io.quarkiverse.raftconfig.properties.state.ClearState;
import io.quarkiverse.raftconfig.properties.state.Transaction.Change;
import io.quarkiverse.raftconfig.runtime.source.ConfigRecipe;
import io.quarkiverse.raftconfig.runtime.source.Forms;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.quarkiverse.raftconfig.runtime.source.SeenReads;
import io.smallrye.config.ConfigValidator;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/** A check that can't run is logged, and the other checks stay. In a native executable, a missing registration causes this. */
class SkippedChecksTest {
    private final ClassLoader application = getClass().getClassLoader();
    private final SeenReads reads = new SeenReads();
    private final RaftConfigSource source = new RaftConfigSource(ClearState.EMPTY::seen, name -> false, name -> false,
            new Forms(name -> false, name -> false, name -> false), 270, true, Runnable::run);
    private final SmallRyeConfig config = new SmallRyeConfigBuilder().withSources(source).withInterceptors(reads).build();

    @Test
    void anExtensionWhoseStepsCantBeFoundLeavesTheChecksOfTheOthers() {
        ExtensionStart broken = new ExtensionStart() {
            @Override
            public List<Step> steps() {
                throw new NoClassDefFoundError("canary");
            }
        };
        NextStart start = of(broken, with(() -> config.getOptionalValue("pool.size", Integer.class)));

        try (Logged log = Logged.forOperators()) {
            assertThat(problems(start)).extracting(Violation::name).containsExactly("pool.size");
            assertThat(log.messages()).singleElement().asString().contains("RAFTCFG05335", "NoClassDefFoundError")
                    .doesNotContain("canary");
        }
    }

    @Test
    void aStepThatFailsWithoutTheWriteTooIsLoggedOnce() {
        NextStart start = of(with(() -> {
            config.getOptionalValue("pool.size", String.class);
            throw new IllegalStateException("canary");
        }));

        try (Logged log = Logged.forOperators()) {
            assertThat(problems(start)).isEmpty();
            assertThat(problems(start)).isEmpty();
            assertThat(log.messages()).singleElement().asString().contains("RAFTCFG05336", "pool.size", "the pool")
                    .doesNotContain("canary");
        }
    }

    private static List<Violation> problems(NextStart start) {
        return start.problems(List.of(new Change("pool.size", "canary", Expectation.none())),
                ClearState.EMPTY.after(List.of()));
    }

    private static ExtensionStart with(Runnable work) {
        return new ExtensionStart() {
            @Override
            public List<Step> steps() {
                return List.of(new Step("the pool", "a number", work, name -> false));
            }
        };
    }

    private NextStart of(ExtensionStart... extensions) {
        Schema schema = Schema.of(application);
        Dependents dependents = new Dependents(schema, config, source, reads, () -> List.of(extensions));
        return new NextStart(schema, dependents,
                new HypotheticalConfig(schema, config, source, reads, ConfigRecipe.PLAIN, application),
                new DeclaredValues(schema, config, ConfigRecipe.PLAIN,
                        Validation.buildDefaultValidatorFactory().getValidator(),
                        application),
                ConfigValidator.EMPTY);
    }
}
