package io.quarkiverse.raftconfig.it.starts;

import java.util.Map;

import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;

/** What the tests and {@link Bank} call. */
@Path("/")
public class Probes {

    @Inject
    Instance<Observations> observations;

    @GET
    @Path("observations")
    public Map<String, String> observations() {
        return observations.get().all();
    }

    @GET
    @Path("echo")
    public String echo(@HeaderParam("Crop") String crop) {
        return crop;
    }
}
