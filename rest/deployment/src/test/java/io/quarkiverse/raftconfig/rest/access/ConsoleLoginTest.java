package io.quarkiverse.raftconfig.rest.access;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.not;

import java.io.IOException;
import java.util.List;

import jakarta.enterprise.context.ApplicationScoped;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.rest.ApiOperations;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.security.identity.IdentityProviderManager;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.test.QuarkusUnitTest;
import io.quarkus.vertx.http.runtime.security.ChallengeData;
import io.quarkus.vertx.http.runtime.security.HttpAuthenticationMechanism;
import io.restassured.filter.cookie.CookieFilter;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import io.smallrye.mutiny.Uni;
import io.vertx.ext.web.RoutingContext;

/** A browser logs in to the web console as it does to the rest of the application. {@code SecuredApiTest} shows passwords. */
@Tag("applications")
class ConsoleLoginTest {
    private static final String PAGE = "/raft-config/";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClasses(TokensOnly.class, ApiOperations.class, WithoutLogin.class))
            .setForcedDependencies(List.of(Dependency.of("io.quarkus", "quarkus-elytron-security-properties-file",
                    Version.getVersion())))
            .overrideConfigKey("quarkus.raft-config.rest.security", "required")
            .overrideConfigKey("quarkus.http.auth.form.enabled", "true")
            .overrideConfigKey("quarkus.http.cors.enabled", "true")
            .overrideConfigKey("quarkus.http.cors.origins", "https://allowed.example")
            .overrideConfigKey("quarkus.security.users.embedded.enabled", "true")
            .overrideConfigKey("quarkus.security.users.embedded.plain-text", "true")
            .overrideConfigKey("quarkus.security.users.embedded.users.guest", "of guest")
            .overrideConfigKey("quarkus.security.users.embedded.roles.guest", "guest")
            .overrideConfigKey("quarkus.security.users.embedded.users.operator", "of operator")
            .overrideConfigKey("quarkus.security.users.embedded.roles.operator", "${roles.of-operator:operators}")
            .overrideConfigKey("shop.title", "${shop.name:Shop}")
            .overrideConfigKey("quarkus.http.auth.permission.api.paths", PAGE + "v1/*")
            .overrideConfigKey("quarkus.http.auth.permission.api.policy", "api")
            .overrideConfigKey("quarkus.http.auth.policy.api.roles-allowed", "**")
            .overrideConfigKey("quarkus.http.auth.policy.api.roles.operators", "raft-config-admin")
            // The audit log has the requests without a login.
            .setLogRecordPredicate(record -> record.getMessage().startsWith("RAFTCFG05314"))
            .assertLogRecords(records -> assertThat(records).isNotEmpty());

    /** If a request has the header {@code Tokens-Only}, the application asks for a bearer token and for nothing else. */
    @ApplicationScoped
    public static class TokensOnly implements HttpAuthenticationMechanism {
        @Override
        public Uni<SecurityIdentity> authenticate(RoutingContext context, IdentityProviderManager identities) {
            return Uni.createFrom().nullItem();
        }

        @Override
        public Uni<ChallengeData> getChallenge(RoutingContext context) {
            return Uni.createFrom().item(context.request().getHeader("Tokens-Only") == null ? null
                    : new ChallengeData(401, "WWW-Authenticate", "Bearer"));
        }

        @Override
        public int getPriority() {
            return 5000;
        }
    }

    @Test
    void aLoginPageLeadsBackToThePage() {
        // given a browser without a login
        CookieFilter cookies = new CookieFilter();
        browser(cookies).get(PAGE).then().statusCode(302).header("Location", endsWith("/login.html"));

        // when the user logs in
        Response login = browser(cookies).formParam("j_username", "guest").formParam("j_password", "of guest")
                .post("/j_security_check");

        // then the browser gets the page, also if the user has no right
        login.then().statusCode(302).header("Location", endsWith(PAGE));
        browser(cookies).get(PAGE).then().statusCode(200).contentType("text/html");
        browser(cookies).get(PAGE + "v1/status").then().statusCode(403);
    }

    @Test
    void thePageItselfAsksForAToken() {
        given().header("Tokens-Only", "").get(PAGE).then().statusCode(200).contentType("text/html");
        given().header("Tokens-Only", "").get(PAGE + "v1/status").then().statusCode(401)
                .header("WWW-Authenticate", equalTo("Bearer")).body("type", containsString("unauthorized"));
    }

    @Test
    void overPlainHttpItAsksForNoTokenButTheLoginPageOfTheApplicationStays() {
        given().header("Host", "config.test").header("Upgrade-Insecure-Requests", "1").header("Tokens-Only", "").get(PAGE)
                .then().statusCode(401).body(containsString("https://"));
        browser(new CookieFilter()).header("Host", "config.test").header("Upgrade-Insecure-Requests", "1").get(PAGE).then()
                .statusCode(302).header("Location", endsWith("/login.html"));
    }

    @Test
    void scriptsNeedNoLogin() {
        browser(new CookieFilter()).get(PAGE + "console.js").then().statusCode(200);
        browser(new CookieFilter()).get("/raft-config").then().statusCode(302).header("Location", "raft-config/");
    }

    @Test
    void aPolicyOfTheApplicationCanGrantRights() {
        CookieFilter cookies = new CookieFilter();
        browser(cookies).formParam("j_username", "operator").formParam("j_password", "of operator").post("/j_security_check");
        browser(cookies).get(PAGE + "v1/status").then().statusCode(200);

        // and the page does not offer the property on which the login of this user depends
        browser(cookies).get(PAGE + "v1/schema").then().statusCode(200).body("declarations.name", hasItem("shop.name"))
                .body("declarations.name", not(hasItem("roles.of-operator")));
    }

    @Test
    void programsGetAnErrorInsteadOfTheLoginPage() throws IOException, InterruptedException {
        WithoutLogin.everyRouteReturnsAnError(PAGE + "v1");
    }

    /** The address of its request must not replace that of the page. */
    @Test
    void theLoginLeadsBackToThePageWhateverAProgramRequests() {
        CookieFilter cookies = new CookieFilter();
        browser(cookies).get(PAGE).then().statusCode(302);
        browser(cookies).get(PAGE + "v1/watch").then().statusCode(401);
        browser(cookies).formParam("j_username", "guest").formParam("j_password", "of guest").post("/j_security_check").then()
                .header("Location", endsWith(PAGE));
    }

    @Test
    void aSiteThatTheApplicationAllowsMayCallTheApi() {
        given().header("Tokens-Only", "").header("Sec-Fetch-Site", "cross-site").post(PAGE + "v1/snapshots").then()
                .statusCode(403);
        given().header("Tokens-Only", "").header("Sec-Fetch-Site", "cross-site").header("Origin", "https://allowed.example")
                .post(PAGE + "v1/snapshots").then().statusCode(401);
    }

    private static RequestSpecification browser(CookieFilter cookies) {
        return given().filter(cookies).redirects().follow(false);
    }
}
