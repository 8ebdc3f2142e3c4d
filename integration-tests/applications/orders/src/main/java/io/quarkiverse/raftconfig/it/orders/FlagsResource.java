package io.quarkiverse.raftconfig.it.orders;

import java.util.Base64;
import java.util.BitSet;
import java.util.Collections;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.FlagEvaluationDetails;
import dev.openfeature.sdk.ImmutableContext;

@Path("/flags/{key}")
@Produces("text/plain")
public class FlagsResource {
    private static final int USERS = 100_000;

    private final Client flags;
    private final Queue<String> changed = new ConcurrentLinkedQueue<>();

    FlagsResource(Client flags) {
        this.flags = flags;
        flags.onProviderConfigurationChanged(event -> changed.addAll(event.getFlagsChanged()));
    }

    /** The value for the caller, or the code of the error. */
    @GET
    public String value(@PathParam("key") String key) {
        FlagEvaluationDetails<Boolean> details = flags.getBooleanDetails(key, false);
        return String.valueOf(details.getErrorCode() == null ? details.getValue() : details.getErrorCode());
    }

    /** One bit for each user, in Base64. */
    @GET
    @Path("users")
    public String users(@PathParam("key") String key) {
        BitSet users = new BitSet();
        for (int i = 0; i < USERS; i++) {
            users.set(i, flags.getBooleanValue(key, false, new ImmutableContext("user-" + i)));
        }
        return Base64.getEncoder().encodeToString(users.toByteArray());
    }

    /** How many events have named the flag since the first request. */
    @GET
    @Path("events")
    public int events(@PathParam("key") String key) {
        return Collections.frequency(changed, key);
    }

    /** Of the provider, whatever the key is. */
    @GET
    @Path("state")
    public String state() {
        return flags.getProviderState().name();
    }

    /** A new feature that fails if it is on. */
    @GET
    @Path("faulty")
    public Response faulty(@PathParam("key") String key) {
        return Response.status(flags.getBooleanValue(key, false) ? 500 : 200).build();
    }
}
