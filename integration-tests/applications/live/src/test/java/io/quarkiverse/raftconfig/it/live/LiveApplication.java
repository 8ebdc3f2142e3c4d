package io.quarkiverse.raftconfig.it.live;

import java.net.URI;
import java.time.Duration;

import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.eclipse.microprofile.config.ConfigProvider;

import io.quarkiverse.raftconfig.it.http.Api;

/** The application under test. Its waits are long enough for a busy machine. */
public final class LiveApplication {
    public static final Api API = Api.at(LiveApplication::address).writingWith("timeout=50s");

    private LiveApplication() {
    }

    public static ConditionFactory soon() {
        return Awaitility.await().atMost(Duration.ofMinutes(1));
    }

    private static URI address() {
        return URI.create("http://localhost:" + ConfigProvider.getConfig().getValue("quarkus.http.test-port", Integer.class));
    }
}
