package io.quarkiverse.raftconfig.it.twins;

import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import io.quarkus.arc.All;

@Path("/")
public class Observations {

    @Inject
    @All
    List<Shapes> shapes;

    @GET
    @Path("behavior")
    public Map<String, String> behavior() {
        return observe(Shapes::behavior);
    }

    @GET
    @Path("late-behavior")
    public Map<String, String> lateBehavior() {
        return observe(Shapes::lateBehavior);
    }

    @GET
    @Path("state")
    public Map<String, String> state() {
        return observe(Shapes::state);
    }

    private Map<String, String> observe(BiConsumer<Shapes, Report> aspect) {
        Report report = new Report();
        shapes.forEach(it -> aspect.accept(it, report));
        return report.observations;
    }
}
