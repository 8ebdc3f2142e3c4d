package io.quarkiverse.raftconfig.it.twins;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.jspecify.annotations.Nullable;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** Methods that assign a value of a mapping to a field: at their first call, or at each. */
@Singleton
class FirstCalls implements Shapes {
    private @Nullable String address;
    private String greeting = "";

    @Inject
    Gateway gateway;

    @Override
    public void behavior(Report report) {
        report.add("gateway.host", () -> address() + " for " + gateway.host());
        report.add("gateway.greeting", this::greeting);
    }

    private String address() {
        if (address == null) {
            address = "https://" + gateway.host();
        }
        return address;
    }

    private String greeting() {
        greeting = gateway.greeting();
        return greeting;
    }

    @ConfigMapping(prefix = "gateway")
    interface Gateway {
        @WithDefault("main")
        String host();

        @WithDefault("main")
        String greeting();
    }
}
