package io.quarkiverse.raftconfig.rest.live;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkiverse.raftconfig.ConfigScoped;

/** Shows one property as an annotated bean has it, and as an unchanged one. */
@Path("/signs")
public class SignsResource {
    @Inject
    Annotated annotated;

    @Inject
    Unchanged unchanged;

    @GET
    public String signs() {
        return annotated.sign() + " and " + unchanged.sign();
    }

    @ConfigScoped
    public static class Annotated {
        @ConfigProperty(name = "sign", defaultValue = "closed")
        String sign;

        public String sign() {
            return sign;
        }
    }

    @ApplicationScoped
    public static class Unchanged {
        @ConfigProperty(name = "sign", defaultValue = "closed")
        String sign;

        public String sign() {
            return sign;
        }
    }
}
