package org.acme.shop;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import io.quarkiverse.raftconfig.ConfigChanged;

/** The names in the events that this replica has got. */
@Path("/changes")
@Singleton
public class Changes {
    private final List<String> names = new CopyOnWriteArrayList<>();

    void note(@Observes ConfigChanged event) {
        event.revision().changes().forEach(it -> names.add(it.name()));
    }

    @GET
    public String names() {
        return String.join(" ", names);
    }
}
