package io.quarkiverse.raftconfig.it.starts;

import jakarta.enterprise.context.ApplicationScoped;

import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.faulttolerance.Timeout;

/** Has settings of Fault Tolerance. */
@ApplicationScoped
public class Coffee {

    @Timeout(60_000)
    @Retry(maxRetries = 1, maxDuration = 100_000)
    @CircuitBreaker
    public String recommend() {
        return "espresso";
    }
}
