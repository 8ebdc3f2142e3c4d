package io.quarkiverse.raftconfig.it.live;

import java.time.Duration;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.ConfigProvider;

/** Reads its properties with {@code Config}, and declares none. */
@Path("/notices")
public class Notices {

    @GET
    public String layout() {
        int lines = ConfigProvider.getConfig().getOptionalValue("notice.lines", Integer.class).orElse(1);
        return lines + " lines for " + read("notice.shown-for", Duration.class);
    }

    @GET
    @Path("{language}")
    public String text(String language) {
        return read("notice.text." + language, String.class);
    }

    private static <T> T read(String name, Class<T> type) {
        return ConfigProvider.getConfig().getValue(name, type);
    }
}
