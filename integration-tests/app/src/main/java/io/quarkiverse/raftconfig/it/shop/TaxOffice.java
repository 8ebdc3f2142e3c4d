package io.quarkiverse.raftconfig.it.shop;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;

import org.jboss.logging.Logger;

import io.quarkus.arc.properties.IfBuildProperty;
import io.quarkus.runtime.StartupEvent;

/** Only in the next version of the shop, which the profile {@code stages} builds for {@code FailedStartIT}. */
@Singleton
@IfBuildProperty(name = "shop.next-version", stringValue = "true")
public class TaxOffice {
    private static final Logger LOG = Logger.getLogger(TaxOffice.class);

    void open(@Observes StartupEvent opening, TaxedFees taxed) {
        LOG.infof("all %d fees have a tax code", taxed.fees().size());
    }
}
