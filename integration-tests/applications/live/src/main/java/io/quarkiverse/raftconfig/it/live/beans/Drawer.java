package io.quarkiverse.raftconfig.it.live.beans;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

import io.quarkiverse.raftconfig.ConfigScoped;

/** Its constructor takes as long as a property says, without a reaction to interrupts. It rejects a negative time. */
@ConfigScoped
@Path("drawer")
public class Drawer {
    private static final Logger LOG = Logger.getLogger(Drawer.class);

    private final Duration opening;

    Drawer(@ConfigProperty(name = "drawer.opening", defaultValue = "0s") Duration opening) {
        if (opening.isNegative()) {
            throw new IllegalArgumentException("a drawer can't open in " + opening);
        }
        LOG.infof("The drawer opens in %s", opening);
        this.opening = new CompletableFuture<Duration>().completeOnTimeout(opening, opening.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    @GET
    public String openingMillis() {
        return String.valueOf(opening.toMillis());
    }
}
