package io.quarkiverse.raftconfig.it.live;

import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.validation.constraints.Max;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.rest.client.inject.RestClient;

import io.agroal.api.AgroalDataSource;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.Secret;
import io.smallrye.config.WithDefault;

/** Shows what each part works with, to a test in another process. */
@Path("/probes")
public class Probes {

    @Inject
    Door door;

    @Inject
    Hours hours;

    @Inject
    @RestClient
    Stock stock;

    @Inject
    Jobs jobs;

    @Inject
    AgroalDataSource database;

    @Inject
    Quotes quotes;

    @ConfigProperty(name = "till.password", defaultValue = "none")
    Supplier<String> password;

    @ConfigProperty(name = "till.drawers", defaultValue = "1")
    Supplier<Integer> drawers;

    @GET
    @Path("password")
    public String password() {
        return password.get();
    }

    @GET
    @Path("bean")
    public String bean() {
        return door.greeting();
    }

    @GET
    @Path("mapping")
    public int mapping() {
        return hours.opens();
    }

    @GET
    @Path("client")
    public String client() {
        return stock.level();
    }

    /** What {@link Stock} calls, if it has this address. */
    @GET
    @Path("level")
    public String level(@HeaderParam("X-Tenant") String tenant) {
        return tenant;
    }

    @GET
    @Path("job-has-run")
    public boolean jobHasRun() {
        return !jobs.runs.isEmpty();
    }

    @GET
    @Path("pool")
    public int pool() {
        return database.getConfiguration().connectionPoolConfiguration().maxSize();
    }

    @GET
    @Path("cache")
    public int cache() {
        return quotes.rate("EUR");
    }

    @GET
    @Path("fallback")
    public String fallback() {
        return quotes.fresh();
    }

    @ApplicationScoped
    public static class Door {
        @ConfigProperty(name = "door.sign", defaultValue = "Hello")
        String sign;

        public String greeting() {
            return sign;
        }
    }

    @ConfigMapping(prefix = "hours")
    public interface Hours {
        @WithDefault("9")
        int opens();

        Map<String, Holiday> holidays();

        Optional<Secret<String>> alarm();

        interface Holiday {
            int opens();

            @Max(24)
            int closes();
        }
    }
}
