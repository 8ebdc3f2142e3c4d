package com.acme.orders;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.util.Optional;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;

import org.eclipse.microprofile.config.inject.ConfigProperty;

/** The sales figures, for callers that know the key. While no key is set, nobody gets them. */
@Path("/report")
public class ReportResource {
    @ConfigProperty(name = "report.api-key")
    Optional<String> apiKey;

    @GET
    public Response report(@HeaderParam("Api-Key") String sent) {
        if (sent == null || apiKey.isEmpty() || !MessageDigest.isEqual(sent.getBytes(UTF_8), apiKey.get().getBytes(UTF_8))) {
            return Response.status(Response.Status.FORBIDDEN).entity("Wrong key.\n").build();
        }
        return Response.ok("12 coffee machines sold today.\n").build();
    }
}
