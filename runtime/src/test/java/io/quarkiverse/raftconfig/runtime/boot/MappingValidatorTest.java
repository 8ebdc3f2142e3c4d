package io.quarkiverse.raftconfig.runtime.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;

import jakarta.validation.Validation;
import jakarta.validation.ValidatorFactory;
import jakarta.validation.constraints.Max;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;

/** Mappings don't have to be public. */
class MappingValidatorTest {
    private static final ValidatorFactory VALIDATION = Validation.buildDefaultValidatorFactory();

    @AfterAll
    static void close() {
        VALIDATION.close();
    }

    @Test
    void checksTheConstraintsOfAMappingThatIsNotPublic() {
        // given good values for a package-private mapping with a group, an optional one and a map
        Map<String, String> good = Map.of("terms.discount", "5", "terms.delivery.days", "3", "terms.pickup.days", "1",
                "terms.fees.express.days", "2");

        // then it can be built
        assertThat(config(good).getConfigMapping(Terms.class, "terms").delivery().days()).isEqualTo(3);

        // and one value that breaks a constraint is reported
        assertThatThrownBy(() -> config(Map.of("terms.discount", "5", "terms.delivery.days", "31")))
                .isInstanceOf(ConfigValidationException.class).hasMessageContaining("terms.delivery.days");
    }

    private static SmallRyeConfig config(Map<String, String> values) {
        return new SmallRyeConfigBuilder().withDefaultValues(values).withMapping(Terms.class, "terms")
                .withValidator(new MappingValidator(VALIDATION::getValidator)).build();
    }

    interface Terms {
        @Max(50)
        int discount();

        Delivery delivery();

        Optional<Delivery> pickup();

        Map<String, Delivery> fees();
    }

    interface Delivery {
        @Max(30)
        int days();
    }
}
