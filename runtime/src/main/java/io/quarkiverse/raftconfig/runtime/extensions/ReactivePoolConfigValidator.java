package io.quarkiverse.raftconfig.runtime.extensions;

import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;
import io.vertx.sqlclient.PoolOptions;
import io.vertx.sqlclient.SqlConnectOptions;

/**
 * Validates the addresses and sizes of reactive data sources before a write, with the SQL client of Vert.x. No pool is created.
 */
public class ReactivePoolConfigValidator implements ExtensionConfigValidator {

    @Override
    public List<ValueRule> values() {
        String source = "quarkus\\.datasource\\.(.+\\.)?reactive\\.";
        return List.of(
                new ValueRule(source + "url(\\[\\d+])?",
                        "URLs that the reactive client accepts, such as postgresql://db:5432/shop",
                        urls -> Stream.of(urls.split(",", -1)).map(url -> url.replaceFirst("^vertx-reactive:", ""))
                                .allMatch(ReactivePoolConfigValidator::hasDriver)),
                new ValueRule(source + "max-size", "at least 1",
                        size -> new PoolOptions().setMaxSize(Integer.parseInt(size.strip())).getMaxSize() > 0));
    }

    private static boolean hasDriver(String url) {
        try {
            SqlConnectOptions.fromUri(url);
            return true;
        } catch (ServiceConfigurationError noDriver) {
            return false;
        }
    }
}
