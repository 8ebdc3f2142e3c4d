package io.quarkiverse.raftconfig.it.orders;

import java.util.List;
import java.util.Map;

import jakarta.validation.constraints.Max;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.Secret;
import io.smallrye.config.WithDefault;

/** For {@link DevUiPageTest}. */
@ConfigMapping(prefix = "till")
public interface Till {
    @Max(50)
    @WithDefault("5")
    int discount();

    Map<String, Integer> fees();

    List<String> cards();

    Secret<String> pin();
}
