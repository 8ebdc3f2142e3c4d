package io.quarkiverse.raftconfig.rest.access;

import static io.quarkiverse.raftconfig.rest.access.AdminPassword.API;
import static io.quarkiverse.raftconfig.rest.access.AdminPassword.PAGE;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import java.util.List;
import java.util.Map;

import jakarta.inject.Inject;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.quarkus.test.QuarkusUnitTest;
import io.restassured.specification.RequestSpecification;

/** The password of {@code admin} in {@link TenantService}, where a policy asks for a login on all paths. */
abstract class AdminBesideTenants {
    @Inject
    TenantService service;

    @Inject
    Guards guards;

    static QuarkusUnitTest application() {
        return Logins.required(new QuarkusUnitTest(), Map.of("ann", "user"))
                .withApplicationRoot(jar -> jar.addClasses(Logins.class, AdminPassword.class, AdminBesideTenants.class,
                        TenantService.class, Guards.class))
                .overrideConfigKey("quarkus.http.auth.permission.all.paths", "/*")
                .overrideConfigKey("quarkus.http.auth.permission.all.policy", "authenticated")
                .overrideConfigKey("quarkus.http.auth.permission.members.paths", API + "members")
                .overrideConfigKey("quarkus.http.auth.permission.members.policy", "deny")
                .overrideConfigKey("quarkus.http.auth.permission.plans.paths", API + "plans")
                .overrideConfigKey("quarkus.http.auth.permission.plans.policy", "planners")
                .overrideConfigKey("quarkus.http.auth.policy.planners.roles.raft-config-admin", "planner")
                .overrideConfigKey("quarkus.http.access-log.enabled", "true")
                .overrideConfigKey("quarkus.http.access-log.pattern", "%u %s %U")
                .overrideRuntimeConfigKey(AdminPassword.SETTING, AdminPassword.VALUE);
    }

    @BeforeEach
    void forget() {
        service.served.clear();
    }

    @Test
    void opensTheApiAndTheConsoleAlthoughTheLoginOfTheServiceFails() {
        AdminPassword.opensTheApiAndTheConsole();
        AdminPassword.othersOpenNothing();
    }

    @Test
    void opensNoRouteOfTheServiceThatHasThePathOfTheConsole() {
        admin().get(PAGE).then().statusCode(200).contentType("text/html");
        admin().get(PAGE + "console.js").then().statusCode(200).contentType(containsString("javascript"));

        assertThat(service.served).isEmpty();
    }

    @Test
    void opensNoResourceOfTheServiceThatHasThePathOfAnOperation() {
        admin().get(API + "applications").then().statusCode(200).contentType("application/json");

        assertThat(service.served).isEmpty();
    }

    /** Nothing tells such a route from a guard before it has run. */
    @Test
    void aRouteOfTheServiceThatHasThePathOfAnOperationAnswersWithoutTheIdentity() {
        admin().get(API + "status").then().statusCode(200).body(equalTo("of the service")).header("User", "");
    }

    @Test
    void theGuardsOfTheServiceStillApply() {
        Guards.stopAdmin(API + "properties", "order -50", "order -1", "filter", "route");
        Guards.stopAdmin(PAGE, "order -50", "order -1", "filter");
    }

    @Test
    void opensNoRouteToWhichTheServiceForwardsTheRequest() {
        for (String target : List.of("/acme/", "/acme/v1/applications", "/orders", "/early")) {
            for (String how : List.of("Reroute", "Rewrite")) {
                assertThat(admin().header(how, target).get(API + "properties").statusCode()).as(how + " " + target)
                        .isIn(401, 404);
            }
        }

        assertThat(service.served).isEmpty();
    }

    @Test
    void opensTheApiIfTheServiceForwardsTheRequestWithinIt() {
        admin().header("Reroute", API + "caller").get(API + "properties").then().statusCode(200)
                .body(containsString("admin"));
    }

    @Test
    void noRouteOfTheServiceGetsTheIdentity() {
        // also if Quarkus REST passes the request on
        admin().header("Rewrite", "/unknown").get(API + "properties");

        guards.noneGetsTheIdentityOfAdmin();
    }

    @Test
    void restFiltersSeeTheUser() {
        guards.restFiltersSeeAdmin();
    }

    @Test
    void theAccessLogNamesTheUser() {
        Guards.theAccessLogNamesAdmin();
    }

    @Test
    void theFiltersAndPoliciesOfTheServiceStillApply() {
        admin().header("Blocked", "").get(API + "properties").then().statusCode(451);
        admin().header("Blocked", "").get(PAGE).then().statusCode(451);
        admin().get(API + "members").then().statusCode(403);
    }

    @Test
    void restFiltersSeeTheRolesThatAPolicyHasAdded() {
        admin().header("Role", "planner").get(API + "plans").then().statusCode(200);
        admin().header("Role", "planner").get(API + "properties").then().statusCode(418);
    }

    @Test
    void anOperationRejectsARequestThatTheServiceHasForwardedPastTheLogin() {
        given().header("User", "ann").header("Rewrite", API + "caller").get("/other").then().statusCode(404);
    }

    @Test
    void theRoutesOfTheServiceAnswerAsBefore() {
        for (String path : List.of("/acme/", "/acme/v1/status", "/acme/v1/applications", "/orders")) {
            given().header("User", "ann").get(path).then().statusCode(200).body(equalTo("of the service"));
            given().get(path).then().statusCode(401);
            admin().get(path).then().statusCode(401);
        }
        given().header("User", "ann").get(PAGE).then().statusCode(200).body(equalTo("of the service"));
    }

    private static RequestSpecification admin() {
        return AdminPassword.as("admin", AdminPassword.VALUE);
    }
}
