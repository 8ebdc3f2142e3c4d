package io.quarkiverse.raftconfig.it.starts;

import jakarta.inject.Singleton;

import io.quarkus.arc.lookup.LookupIfProperty;
import io.quarkus.arc.lookup.LookupUnlessProperty;

/** A property chooses the bean. */
public interface Payment {

    @Singleton
    @LookupIfProperty(name = "payment.kind", stringValue = "card")
    final class Card implements Payment {
    }

    @Singleton
    @LookupUnlessProperty(name = "payment.kind", stringValue = "card", lookupIfMissing = true)
    final class Cash implements Payment {
    }
}
