package io.quarkiverse.raftconfig.runtime.extensions;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

import jakarta.enterprise.inject.Any;

import org.eclipse.microprofile.config.ConfigProvider;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.AgroalConnectionPoolConfiguration;
import io.quarkiverse.raftconfig.runtime.live.LiveExtension;
import io.quarkiverse.raftconfig.runtime.live.LiveSetting;
import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;
import io.quarkus.agroal.DataSource;
import io.quarkus.agroal.runtime.DataSourceJdbcRuntimeConfig;
import io.quarkus.agroal.runtime.DataSourcesJdbcRuntimeConfig;
import io.quarkus.arc.Arc;
import io.quarkus.arc.InjectableBean;
import io.quarkus.arc.InstanceHandle;
import io.smallrye.config.SmallRyeConfig;

/**
 * Gives new sizes and timeouts to the running pools, through the API of Agroal. {@link AgroalConfigValidator} checks the
 * values.
 */
public class LivePools implements LiveExtension, ExtensionConfigValidator {

    private static final String PREFIX = "quarkus.datasource.";
    private static final String DEFAULT_NAME = "<default>";
    private static final String MIN_SIZE = "jdbc.min-size";
    private static final String MAX_SIZE = "jdbc.max-size";
    private static final String TIMEOUT = "jdbc.acquisition-timeout";
    private static final List<String> SETTINGS = List.of(MIN_SIZE, MAX_SIZE, TIMEOUT);

    private record Limits(int min, int max, Duration acquisition) {
    }

    private record Pool(String owner, String name, NamedResourceSettings settings, InstanceHandle<AgroalDataSource> bean) {

        static Pool of(InstanceHandle<AgroalDataSource> bean) {
            return bean.getBean().getQualifiers().stream().filter(DataSource.class::isInstance)
                    .map(it -> ((DataSource) it).value()).findFirst()
                    .map(name -> new Pool("the pool of the data source " + name, name, NamedResourceSettings.of(PREFIX, name),
                            bean))
                    .orElseGet(() -> new Pool("the pool of the default data source", DEFAULT_NAME,
                            new NamedResourceSettings(List.of(PREFIX)), bean));
        }

        LiveSetting<Limits> setting() {
            DataSourceJdbcRuntimeConfig started = Objects.requireNonNull(ConfigProvider.getConfig().unwrap(SmallRyeConfig.class)
                    .getConfigMapping(DataSourcesJdbcRuntimeConfig.class).dataSources().get(name)).jdbc();
            Limits atStart = settings.hasTwoForms(SETTINGS) ? read()
                    : new Limits(started.minSize(), started.maxSize(), started.acquisitionTimeout().orElse(Duration.ZERO));
            return new LiveSetting<>(owner, atStart, this::read, this::use);
        }

        /** Quarkus has defaults for the sizes. Without a timeout, Agroal waits forever. */
        Limits read() {
            return new Limits(settings.value(MIN_SIZE, Integer.class).orElseThrow(),
                    settings.value(MAX_SIZE, Integer.class).orElseThrow(),
                    settings.value(TIMEOUT, Duration.class).orElse(Duration.ZERO));
        }

        /** The minimum is never above the maximum, not even for a moment. */
        void use(Limits limits) {
            // Two writes at the same moment, or a rollback, can get past the check.
            if (limits.max < 1 || limits.min < 0 || limits.min > limits.max || limits.acquisition.isNegative()) {
                throw new IllegalArgumentException("it needs " + AgroalConfigValidator.EXPECTED);
            }
            AgroalDataSource source = bean.get();
            AgroalConnectionPoolConfiguration pool = source.getConfiguration().connectionPoolConfiguration();
            boolean grows = limits.min > pool.minSize();
            pool.setMinSize(Math.min(limits.min, pool.minSize()));
            pool.setMaxSize(limits.max);
            pool.setMinSize(limits.min);
            pool.setAcquisitionTimeout(limits.acquisition);
            // A smaller pool is not flushed: that would also close the idle connections below its new maximum.
            if (grows) {
                source.flush(AgroalDataSource.FlushMode.FILL);
            }
        }
    }

    /** Only those that Quarkus creates from its settings. */
    private static List<Pool> pools() {
        return Arc.container().listAll(AgroalDataSource.class, Any.Literal.INSTANCE).stream()
                .filter(it -> it.getBean().getKind() == InjectableBean.Kind.SYNTHETIC).map(Pool::of).toList();
    }

    @Override
    public List<LiveSetting<?>> start() {
        return pools().stream().filter(it -> it.bean.getBean().isActive())
                .<LiveSetting<?>> map(Pool::setting).toList();
    }

    @Override
    public List<Step> steps() {
        return pools().stream().filter(it -> it.settings.prefixes().size() > 1)
                .map(it -> it.settings.oneForm(it.owner, SETTINGS)).toList();
    }
}
