package io.quarkiverse.raftconfig.it.payments;

import java.time.LocalDate;
import java.time.ZoneId;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

import io.quarkus.runtime.StartupEvent;

/** The service does not start with an unknown time zone. The check of a write can't know that, because the value is text. */
@Path("/zone")
@Singleton
public class BusinessDay {
    private final String zone;

    BusinessDay(@ConfigProperty(name = "payments.zone", defaultValue = "UTC") String zone) {
        this.zone = zone;
    }

    void begin(@Observes StartupEvent started) {
        Logger.getLogger(BusinessDay.class).infof("The business day is %s", LocalDate.now(ZoneId.of(zone)));
    }

    @GET
    public String zone() {
        return zone;
    }
}
