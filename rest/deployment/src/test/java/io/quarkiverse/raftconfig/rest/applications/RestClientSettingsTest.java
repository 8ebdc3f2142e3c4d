package io.quarkiverse.raftconfig.rest.applications;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import java.util.List;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;

import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;

/** Quarkus converts the settings of REST clients when it starts, so an invalid one would prevent that. */
@Tag("applications")
class RestClientSettingsTest {
    private static final String PROPERTY = "/raft-config/v1/properties/{name}";
    private static final String BANK = "io.quarkiverse.raftconfig.rest.applications.RestClientSettingsTest$Bank";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(Bank.class, Courier.class))
            .overrideConfigKey("quarkus.rest-client.courier.url", "${courier.address:http://127.0.0.1:1}")
            .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-rest-client-jackson", Version.getVersion())));

    @RegisterRestClient(configKey = "bank")
    public interface Bank {
        @GET
        String rates();
    }

    @RequestScoped
    @RegisterRestClient(configKey = "courier")
    public interface Courier {
        @GET
        String status();
    }

    @Inject
    @RestClient
    Courier courier;

    @ParameterizedTest
    @CsvSource({ "courier/mp-rest/url, http://127.0.0.1:2, live", "courier.address, http://127.0.0.1:2, live",
            "courier/mp-rest/readTimeout, 500, restart" })
    void eachRequestReadsTheAddressOfItsClientAgain(String name, String value, String effect) {
        given().contentType("text/plain").body(value).put(PROPERTY, name).then().statusCode(201).body("effect",
                equalTo(effect));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "bank/mp-rest/connectTimeout       | soon      | 500                  | a whole number",
            BANK + "/mp-rest/readTimeout       | 5s        | 500                  | a whole number",
            "bank/mp-rest/queryParamStyle      | any       | COMMA_SEPARATED      | one of MULTI_PAIRS",
            "%test.bank/mp-rest/url            | two words | https://bank.acme.eu | java.net.URI",
    })
    void areCheckedByTheirType(String name, String invalid, String valid, String allowed) {
        given().contentType("text/plain").body(invalid).put(PROPERTY, name).then().statusCode(422)
                .body("violations[0].message", containsString(allowed));
        given().contentType("text/plain").body(valid).put(PROPERTY, name).then().statusCode(201)
                .body("effect", equalTo("restart"));
    }

    @ParameterizedTest
    @CsvSource({ "other/mp-rest/connectTimeout", "bank/mp-rest/ours" })
    void otherNamesAcceptAnyValue(String name) {
        given().contentType("text/plain").body("soon").put(PROPERTY, name).then().statusCode(201).body("effect",
                equalTo("unused"));
    }
}
