package io.quarkiverse.raftconfig.rest.access;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.startsWith;

import java.util.List;

import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;

/** What holds for the setting {@code admin-password}, whatever login the application has. */
final class AdminPassword {
    static final String SETTING = "quarkus.raft-config.admin-password";
    static final String VALUE = "of:the admin";
    static final String API = "/raft-config/v1/";
    static final String PAGE = "/raft-config/";

    private AdminPassword() {
    }

    static RequestSpecification as(String user, String password) {
        return given().redirects().follow(false).auth().preemptive().basic(user, password);
    }

    static void opensTheApiAndTheConsole() {
        as("admin", VALUE).contentType("text/plain").body("Hello").put(API + "properties/greeting").then().statusCode(201)
                .body("modifiedBy", equalTo("admin"));
        as("admin", VALUE).get(API + "backup").then().statusCode(200);
        as("admin", VALUE).get(PAGE).then().statusCode(200).contentType("text/html");
        as("admin", VALUE).cookie("q_session", "expired").get(PAGE + "console.js").then().statusCode(200);

        // and a browser can be asked for it
        given().redirects().follow(false).get(PAGE + "?admin").then().statusCode(401)
                .header("WWW-Authenticate", startsWith("Basic realm=\"raft-config\""));
        as("admin", VALUE).get(PAGE + "?admin").then().statusCode(200);
    }

    /** A browser that opens a page. It adds {@code Sec-Fetch-Site} only to HTTPS and to loopback. */
    static RequestSpecification browserAt(String host) {
        return given().redirects().follow(false).header("Host", host).header("Upgrade-Insecure-Requests", "1");
    }

    static void othersOpenNothing() {
        for (String password : List.of("", " ", "wrong", VALUE + " ", VALUE.substring(1), "of")) {
            assertThat(as("admin", password).get(API + "properties").statusCode()).as(password).isIn(401, 503);
        }
        assertThat(as("root", VALUE).get(API + "properties").statusCode()).isIn(401, 503);
        for (String header : List.of("Basic", "Basic ", "Basic !", "Bearer " + VALUE)) {
            assertThat(given().header("Authorization", header).get(API + "properties").statusCode()).as(header).isIn(401, 503);
        }
    }

    /** The application answers as it does for a wrong password. */
    static void isUnknownTo(String... paths) {
        for (String path : paths) {
            Response right = as("admin", VALUE).urlEncodingEnabled(false).get(path);
            Response wrong = as("admin", "wrong").urlEncodingEnabled(false).get(path);
            assertThat(right.statusCode()).as(path).isEqualTo(wrong.statusCode());
            assertThat(right.asString()).as(path).isEqualTo(wrong.asString());
        }
    }
}
