package io.quarkiverse.raftconfig.it.live;

import java.util.concurrent.atomic.AtomicInteger;

import jakarta.enterprise.context.ApplicationScoped;

import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.faulttolerance.Timeout;

import io.quarkus.cache.CacheResult;

/** Each rate and price says how many were computed so far. */
@ApplicationScoped
public class Quotes {
    private final AtomicInteger computed = new AtomicInteger();
    private final AtomicInteger attempts = new AtomicInteger();

    /** Its cache is deployed with an expiry. */
    @CacheResult(cacheName = "rates")
    public int rate(String currency) {
        return computed.incrementAndGet();
    }

    /** Its cache is deployed without limits. */
    @CacheResult(cacheName = "prices")
    public int price(String article) {
        return computed.incrementAndGet();
    }

    /** Always fails, so its callers get the result of {@link #last}. */
    @Retry(maxRetries = 2)
    @Timeout(500)
    @Fallback(fallbackMethod = "last")
    public String fresh() {
        attempts.incrementAndGet();
        throw new IllegalStateException("the exchange is closed");
    }

    String last() {
        return "the last quote, after " + attempts.getAndSet(0) + " attempts";
    }
}
