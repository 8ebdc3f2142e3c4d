package io.quarkiverse.raftconfig.it.twins.scoped;

import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.it.twins.Report;

/** A source without properties, which can't even list them while a test wants that. */
public final class FailingSource implements ConfigSource {
    private static final AtomicBoolean FAILS = new AtomicBoolean();

    @Override
    public Set<String> getPropertyNames() {
        if (FAILS.get()) {
            Report.log("the source fails");
            throw new IllegalStateException("as the test wants");
        }
        return Set.of();
    }

    @Override
    public @Nullable String getValue(String name) {
        return null;
    }

    @Override
    public String getName() {
        return "failing";
    }

    @Path("/source-fails/{fails}")
    public static class Switch {
        @POST
        public void set(boolean fails) {
            FAILS.set(fails);
        }
    }
}
