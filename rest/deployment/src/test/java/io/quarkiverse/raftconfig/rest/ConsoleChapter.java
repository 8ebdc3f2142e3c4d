package io.quarkiverse.raftconfig.rest;

import static io.restassured.RestAssured.given;
import static io.restassured.RestAssured.when;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.nullValue;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.testing.Chapter;
import io.restassured.RestAssured;

/** The web console is a page next to the API. */
@Chapter(of = PlainApplicationTest.class)
public class ConsoleChapter {
    private static final String PAGE = "/raft-config/";
    private static final Pattern IMPORT = Pattern
            .compile("(?:from|import|src=|href=)\\s*[\"']([\\w./-]+\\.(?:js|css|svg))[\"']");

    @Test
    void isOnePageWithAllThatItLoads() {
        // given the page
        String page = when().get(PAGE).then().statusCode(200).contentType("text/html")
                .header("Content-Security-Policy", containsString("default-src 'none'; script-src 'self'"))
                .header("X-Content-Type-Options", "nosniff").header("Referrer-Policy", "same-origin")
                .header("Cache-Control", "no-cache").extract().asString();

        // which names all scripts, so that the browser requests them at once
        assertThat(page).contains("<link rel=\"modulepreload\" href=\"app.js\" />", "href=\"lit/directives/ref.js\"");

        // when a browser loads what the page names, and what those files name
        Set<String> loaded = new TreeSet<>();
        load(PAGE, page, loaded);

        // then everything is there, also the library
        assertThat(loaded).contains(PAGE + "console.js", PAGE + "lit/lit-html.js", PAGE + "lit/directives/ref.js");
    }

    private static void load(String path, String text, Set<String> loaded) {
        Matcher named = IMPORT.matcher(text);
        while (named.find()) {
            String file = URI.create(path).resolve(named.group(1)).toString();
            if (loaded.add(file)) {
                load(file, when().get(file).then().statusCode(200).extract().asString(), loaded);
            }
        }
    }

    @Test
    void aBrowserLoadsAFileOnlyIfItHasChanged() {
        for (String path : new String[] { PAGE, PAGE + "console.js" }) {
            String etag = when().get(path).then().statusCode(200).extract().header("ETag");
            given().header("If-None-Match", etag).get(path).then().statusCode(304).header("ETag", etag).body(equalTo(""));
            given().header("If-None-Match", "\"other\"").get(path).then().statusCode(200);
            when().head(path).then().statusCode(200).header("ETag", etag);
        }
    }

    @Test
    void worksBehindAProxyThatRemovesAPrefix() {
        given().redirects().follow(false).get("/raft-config").then().statusCode(302).header("Location", "raft-config/");
        given().redirects().follow(false).get("/raft-config?admin=").then().header("Location", "raft-config/?admin=");
    }

    @Test
    void nothingElseIsServed() {
        for (String path : new String[] { "index.html", "lit/LICENSE", "lit/lit-html.js.map", "lit", "../Console.class",
                "%2e%2e/Console.class", "lit/%2e%2e/%2e%2e/Console.class", "..%2fConsole.class", "console.js/" }) {
            given().urlEncodingEnabled(false).get(PAGE + path).then().statusCode(404);
        }
        when().get("/raft-config/v1/status").then().statusCode(200).header("Content-Security-Policy", nullValue());
        when().post(PAGE).then().statusCode(not(equalTo(200)));
    }

    @Test
    void pagesOfOtherSitesCanNotChangeAnything() {
        String here = "http://localhost:" + RestAssured.port;
        for (Map<String, String> other : List.of(Map.of("Sec-Fetch-Site", "cross-site"), Map.of("Sec-Fetch-Site", "same-site"),
                Map.of("Sec-Fetch-Site", "cross-site", "Origin", here), Map.of("Origin", "http://localhost:1"),
                Map.of("Origin", "http://other.example"), Map.of("Origin", "null"))) {
            given().headers(other).post("/raft-config/v1/snapshots").then().statusCode(403)
                    .body("type", equalTo("urn:raft-config:problem:forbidden"))
                    .body("detail", containsString("quarkus.http.cors.origins"));
            given().headers(other).get("/raft-config/v1/status").then().statusCode(200);
        }
        for (Map<String, String> own : List.of(Map.<String, String> of(), Map.of("Origin", here),
                Map.of("Sec-Fetch-Site", "same-origin", "Origin", here), Map.of("Sec-Fetch-Site", "none"),
                Map.of("Origin", "http://config.example", "X-Forwarded-Host", "config.example"))) {
            given().headers(own).post("/raft-config/v1/snapshots").then().statusCode(not(equalTo(403)));
        }
    }

    @Test
    void showsWhatItNeedsToKnow() {
        when().get("/raft-config/v1/caller").then().statusCode(200).body("name", equalTo(""))
                .body("authenticated", equalTo(false)).body("read", contains("")).body("write", contains(""))
                .body("admin", equalTo(true));
        String self = when().get("/raft-config/v1/status").then().statusCode(200).body("version", matchesPattern("\\d+\\..*"))
                .body("disk.logBytes", greaterThan(0)).body("disk.stateBytesMax", equalTo(16 << 20)).extract().path("nodeId");
        when().get("/raft-config/v1/nodes/{id}/status", self).then().statusCode(200).body("nodeId", equalTo(self));
        when().get("/raft-config/v1/nodes/none/status").then().statusCode(404);
    }
}
