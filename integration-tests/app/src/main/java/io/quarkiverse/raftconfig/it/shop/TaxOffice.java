package io.quarkiverse.raftconfig.it.shop;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.validation.constraints.Max;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

import io.quarkus.arc.properties.IfBuildProperty;
import io.quarkus.runtime.StartupEvent;

/**
 * Only in the next version of the shop, which the profile {@code stages} builds for {@code FailedStartIT},
 * {@code ReleaseIT} and {@code ReleaseCheckIT}.
 */
@Singleton
@IfBuildProperty(name = "shop.next-version", stringValue = "true")
public class TaxOffice {
    private static final Logger LOG = Logger.getLogger(TaxOffice.class);

    /** Below the prefix of a mapping, so the earlier version rejects the name. */
    @ConfigProperty(name = "catalog.vat-rate", defaultValue = "19")
    int vatRate;

    @ConfigProperty(name = "tax.months", defaultValue = "3")
    @Max(12)
    int months;

    @ConfigProperty(name = "tax.office", defaultValue = "Vienna")
    @RegisteredOffice
    String office = "";

    void open(@Observes StartupEvent opening, TaxedFees taxed) {
        LOG.infof("all %d fees have a tax code, and %d percent are due every %d months", taxed.fees().size(), vatRate, months);
    }
}
