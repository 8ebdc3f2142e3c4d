package io.quarkiverse.raftconfig.it.console;

import java.time.LocalTime;

import jakarta.inject.Inject;

import org.eclipse.microprofile.config.Config;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkus.arc.lookup.LookupIfProperty;

/** The start skips a bean whose lookup is turned off. So this one fails only at its first call. */
@ConfigScoped
@LookupIfProperty(name = "depot.listed", stringValue = "true")
public class Depot {
    private final LocalTime opens;

    @Inject
    public Depot(Config config) {
        this.opens = LocalTime.parse(config.getOptionalValue("depot.opens", String.class).orElse("08:00"));
    }

    public String opens() {
        return opens.toString();
    }
}
