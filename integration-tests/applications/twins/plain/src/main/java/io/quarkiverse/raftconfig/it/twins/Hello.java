package io.quarkiverse.raftconfig.it.twins;

import java.util.Map;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

/** No bean injects this resource, but the name of the class {@link Shop} begins with its name. */
@Path("/hello")
public class Hello {

    @ConfigProperty(name = "hello.text")
    String text;

    @Inject
    Shop shop;

    @GET
    public Map<String, String> hello() {
        return Map.of("hello.text", text + " from " + shop.name());
    }

    @ApplicationScoped
    static class Shop {
        String name() {
            return "the shop";
        }
    }
}
