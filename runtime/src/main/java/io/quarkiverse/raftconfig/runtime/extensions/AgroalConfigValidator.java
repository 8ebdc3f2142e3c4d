package io.quarkiverse.raftconfig.runtime.extensions;

import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

import io.agroal.api.configuration.supplier.AgroalConnectionPoolConfigurationSupplier;
import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;
import io.quarkus.agroal.runtime.DataSourceJdbcRuntimeConfig;
import io.quarkus.agroal.runtime.DataSourcesJdbcRuntimeConfig;

/** Validates the sizes and timeouts of each data source before a write, by passing them to Agroal. No pool is created. */
public class AgroalConfigValidator implements ExtensionConfigValidator {

    static final String EXPECTED = "a max-size of at least 1, a min-size from 0 to the max-size, and timeouts from 0 to 290 years";

    @Override
    public List<MappingRule<?>> rules() {
        return List.of(new MappingRule<>(DataSourcesJdbcRuntimeConfig.class, EXPECTED,
                all -> all.dataSources().values().forEach(it -> validate(it.jdbc()))));
    }

    /** Before the first pool starts, no driver may be registered. Then only the prefix is checked. */
    @Override
    public List<ValueRule> values() {
        return List.of(new ValueRule("quarkus\\.datasource\\.(.+\\.)?jdbc\\.url",
                "a URL that a JDBC driver of the application accepts, such as jdbc:postgresql://db:5432/shop",
                url -> url.startsWith("jdbc:") && (DriverManager.drivers().findAny().isEmpty()
                        || DriverManager.drivers().anyMatch(driver -> accepts(driver, url)))));
    }

    private static boolean accepts(Driver driver, String url) {
        try {
            return driver.acceptsURL(url);
        } catch (SQLException e) {
            return false;
        }
    }

    private static void validate(DataSourceJdbcRuntimeConfig jdbc) {
        AgroalConnectionPoolConfigurationSupplier pool = new AgroalConnectionPoolConfigurationSupplier()
                .minSize(jdbc.minSize()).maxSize(jdbc.maxSize()).validationTimeout(jdbc.backgroundValidationInterval())
                .reapTimeout(jdbc.idleRemovalInterval());
        // For each connection, Agroal converts it to nanoseconds, which may overflow.
        jdbc.acquisitionTimeout().map(it -> Duration.ofNanos(it.toNanos())).ifPresent(pool::acquisitionTimeout);
        jdbc.foregroundValidationInterval().ifPresent(pool::idleValidationTimeout);
        jdbc.leakDetectionInterval().ifPresent(pool::leakTimeout);
        jdbc.maxLifetime().ifPresent(pool::maxLifetime);
        pool.get();
    }
}
