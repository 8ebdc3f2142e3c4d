package org.acme.shop;

import java.util.regex.Pattern;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Its constructor can fail with a value that has the right type. */
@Path("/coupons/{code}")
public class CouponResource {
    private final Pattern valid;

    CouponResource(@ConfigProperty(name = "coupons.pattern", defaultValue = "[A-Z]+") String pattern) {
        valid = Pattern.compile(pattern);
    }

    @GET
    public String check(String code) {
        return valid.matcher(code).matches() ? "valid" : "invalid";
    }
}
