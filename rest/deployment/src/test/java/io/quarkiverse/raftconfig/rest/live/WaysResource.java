package io.quarkiverse.raftconfig.rest.live;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkiverse.raftconfig.LiveValue;
import io.smallrye.config.ConfigMapping;
import io.vertx.core.json.JsonObject;

/** One property, injected in every possible way. */
@Singleton
@Path("/ways")
public class WaysResource {
    static final String PROPERTY = "ways.value";

    @ConfigProperty(name = PROPERTY)
    LiveValue<String> liveValue;

    @Inject
    LiveValue<Mapped> liveMapping;

    @ConfigProperty(name = PROPERTY)
    Supplier<String> supplier;

    @ConfigProperty(name = PROPERTY)
    Provider<String> provider;

    @ConfigProperty(name = PROPERTY)
    Instance<String> instance;

    @ConfigProperty(name = PROPERTY)
    String field;

    @ConfigProperty(name = PROPERTY)
    Optional<String> optional;

    @Inject
    Mapped mapping;

    @Inject
    Config config;

    @Inject
    OfOneRequest request;

    @GET
    @Produces("application/json")
    public String all() {
        Map<String, Object> all = new TreeMap<>();
        all.put("LiveValue", liveValue.get());
        all.put("LiveValue of a mapping", liveMapping.get().value());
        all.put("Supplier", supplier.get());
        all.put("Provider", provider.get());
        all.put("Instance", instance.get());
        all.put("Config.getValue", config.getValue(PROPERTY, String.class));
        all.put("field for a request", request.value());
        all.put("field", field);
        all.put("field, optional", optional.orElse("none"));
        all.put("mapping", mapping.value());
        return new JsonObject(all).encode();
    }

    @ConfigMapping(prefix = "ways")
    public interface Mapped {
        /** The property. */
        String value();
    }

    /** Created for each request. */
    @RequestScoped
    public static class OfOneRequest {
        @ConfigProperty(name = PROPERTY)
        String field;

        String value() {
            return field;
        }
    }
}
