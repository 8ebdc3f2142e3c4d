package io.quarkiverse.raftconfig.it.live.beans;

import jakarta.ws.rs.GET;

import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/** A client without an address. The application starts anyway, as it does without the setting {@code live}. */
@RegisterRestClient
public interface Archive {
    @GET
    String read();
}
