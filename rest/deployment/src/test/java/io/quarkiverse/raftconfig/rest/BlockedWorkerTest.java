package io.quarkiverse.raftconfig.rest;

import static io.restassured.RestAssured.given;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;

import jakarta.inject.Inject;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusUnitTest;

/** The only worker of an application without filters is blocked. {@code BlockedWorkersIT} has an application with a filter. */
class BlockedWorkerTest {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = new QuarkusUnitTest()
            .withApplicationRoot(jar -> jar.addClass(GreetingResource.class))
            .overrideConfigKey("greeting", "Hello")
            .overrideRuntimeConfigKey("quarkus.thread-pool.max-threads", "1");

    @Inject
    ExecutorService workers;

    @Test
    void theApiAndTheConsoleAnswer() throws InterruptedException {
        CountDownLatch isBlocked = new CountDownLatch(1);
        Semaphore database = new Semaphore(0);
        workers.execute(() -> {
            isBlocked.countDown();
            database.acquireUninterruptibly();
        });
        isBlocked.await();

        try {
            for (int size : new int[] { 1, 60_000 }) {
                given().contentType("text/plain").body("x".repeat(size)).put("/raft-config/v1/properties/of-" + size).then()
                        .statusCode(201);
            }
            for (String path : new String[] { "", "v1/status", "v1/properties", "v1/export", "v1/backup" }) {
                given().get("/raft-config/" + path).then().statusCode(200);
            }
        } finally {
            database.release();
        }
    }
}
