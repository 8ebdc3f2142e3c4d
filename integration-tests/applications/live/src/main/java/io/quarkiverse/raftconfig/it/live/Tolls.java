package io.quarkiverse.raftconfig.it.live;

import java.util.concurrent.atomic.AtomicLong;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkiverse.raftconfig.LiveValue;
import io.quarkus.scheduler.Scheduled;

/** Each of its properties has a valid value that harms it in another way. For {@code TrialComparisonIT}. */
@Path("/tolls")
@ApplicationScoped
public class Tolls {
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong batches = new AtomicLong();
    private final LiveValue<Integer> rateLimit;
    private final LiveValue<Integer> delayMillis;
    private final LiveValue<Integer> divisor;
    private final LiveValue<Integer> batchSize;

    @Inject
    Tolls(@ConfigProperty(name = "tolls.rate-limit", defaultValue = "9") LiveValue<Integer> rateLimit,
            @ConfigProperty(name = "tolls.delay-millis", defaultValue = "5") LiveValue<Integer> delayMillis,
            @ConfigProperty(name = "tolls.divisor", defaultValue = "2") LiveValue<Integer> divisor,
            @ConfigProperty(name = "tolls.batch-size", defaultValue = "10") LiveValue<Integer> batchSize) {
        this.rateLimit = rateLimit;
        this.delayMillis = delayMillis;
        this.divisor = divisor;
        this.batchSize = batchSize;
    }

    /** Of ten requests, one more than the limit gets through. */
    @GET
    @Path("roads/{road}")
    public Response price() throws InterruptedException {
        if (requests.incrementAndGet() % 10 > rateLimit.get()) {
            return Response.status(Response.Status.TOO_MANY_REQUESTS).build();
        }
        Thread.sleep(delayMillis.get());
        return Response.ok("4").build();
    }

    @POST
    @Path("pay")
    public int pay() {
        return 100 / divisor.get();
    }

    @Scheduled(every = "${tolls.billed-every:off}")
    void bill() {
        batches.set(requests.get() / batchSize.get());
    }
}
