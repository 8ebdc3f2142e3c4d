package io.quarkiverse.raftconfig.it.kafka;

import java.util.concurrent.atomic.AtomicLong;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;

import io.quarkiverse.raftconfig.LiveValue;

/** Its requests succeed whatever its consumers do. */
@Path("/parcels")
@ApplicationScoped
public class Parcels {
    private final AtomicLong boxes = new AtomicLong();
    private final AtomicLong bills = new AtomicLong();
    private final Emitter<String> sent;
    private final LiveValue<Integer> boxSize;
    private final LiveValue<Integer> billSize;

    @Inject
    Parcels(@Channel("sent") Emitter<String> sent,
            @ConfigProperty(name = "parcels.box-size", defaultValue = "2") LiveValue<Integer> boxSize,
            @ConfigProperty(name = "parcels.bill-size", defaultValue = "2") LiveValue<Integer> billSize) {
        this.sent = sent;
        this.boxSize = boxSize;
        this.billSize = billSize;
    }

    @POST
    public void send() {
        var _ = sent.send("twelve items");
    }

    @Incoming("packed")
    void pack(String parcel) {
        boxes.addAndGet(parcel.length() / boxSize.get());
    }

    @Incoming("billed")
    void bill(String parcel) {
        bills.addAndGet(parcel.length() / billSize.get());
    }

    boolean areConsumed() {
        return boxes.get() > 0 && bills.get() > 0;
    }
}
