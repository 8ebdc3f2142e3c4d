package io.quarkiverse.raftconfig.rest.imports;

import static io.restassured.RestAssured.given;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

import io.quarkiverse.raftconfig.ConfigStore;
import io.restassured.config.EncoderConfig;
import io.restassured.config.RestAssuredConfig;
import io.restassured.http.ContentType;
import io.restassured.specification.RequestSpecification;

/** What tests of imports share. */
public final class Imports {
    public static final String IMPORT = "/raft-config/v1/import";

    private Imports() {
    }

    /** A request with a file for any state of the store. */
    public static RequestSpecification file(String format, String text) {
        return body(format, text.getBytes(StandardCharsets.UTF_8)).header("If-Match", "*");
    }

    /** A request with exactly these bytes, and without a charset. */
    public static RequestSpecification body(String format, byte[] file) {
        EncoderConfig asItIs = EncoderConfig.encoderConfig().appendDefaultContentCharsetToContentTypeIfUndefined(false)
                .encodeContentTypeAs("application/yaml", ContentType.TEXT);
        return given().config(RestAssuredConfig.config().encoderConfig(asItIs)).contentType(type(format)).body(file);
    }

    public static String type(String format) {
        return format.equals("properties") ? "text/plain" : "application/" + format;
    }

    /** All values by name, also those of secrets. */
    public static Map<String, String> values(ConfigStore store) {
        Map<String, String> values = new TreeMap<>();
        store.list("").forEach(it -> values.put(it.name(), it.value()));
        return values;
    }
}
