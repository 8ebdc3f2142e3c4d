package io.quarkiverse.raftconfig.it.starts;

import java.util.Optional;

import io.smallrye.config.ConfigMapping;

/** SmallRye Config does not find the optional group of such a mapping. */
@ConfigMapping(prefix = "bean", beanStyleGetters = true)
public interface BeanStyle {

    int getRetries();

    Optional<Pool> getPool();

    interface Pool {
        int getMaxSize();
    }
}
