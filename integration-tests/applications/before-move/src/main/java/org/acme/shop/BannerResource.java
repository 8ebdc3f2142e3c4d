package org.acme.shop;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

@Path("/banner")
public class BannerResource {

    @ConfigProperty(name = "shop.banner")
    String banner;

    /** The manifest sets it. */
    @ConfigProperty(name = "shop.region", defaultValue = "nowhere")
    String region;

    @GET
    public String banner() {
        return banner + " in " + region;
    }
}
