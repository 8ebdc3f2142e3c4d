package io.quarkiverse.raftconfig.it.live.beans;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/** A caller may keep its sub-resource, which a change would close. So it is not live. */
@RegisterRestClient(configKey = "branches", baseUri = "http://127.0.0.1:1")
public interface Branches {
    @Path("main")
    Branch main();

    interface Branch {
        @GET
        String name();
    }
}
