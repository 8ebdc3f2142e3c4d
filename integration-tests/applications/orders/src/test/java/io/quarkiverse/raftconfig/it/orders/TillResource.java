package io.quarkiverse.raftconfig.it.orders;

import java.util.Optional;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkiverse.raftconfig.ConfigScoped;

/** For {@link DevUiPageTest}. */
@ConfigScoped
@Path("/till")
public class TillResource {
    @ConfigProperty(name = "sign.text", defaultValue = "Welcome")
    String sign = "";

    @ConfigProperty(name = "bank.password")
    Optional<String> password = Optional.empty();

    @GET
    public String sign() {
        return sign;
    }
}
