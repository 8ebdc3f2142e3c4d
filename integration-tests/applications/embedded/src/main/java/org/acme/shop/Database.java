package org.acme.shop;

import java.util.concurrent.Semaphore;

import jakarta.inject.Singleton;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import io.smallrye.common.annotation.NonBlocking;

/** Answers no query until a test repairs it. */
@Path("/database")
@Singleton
public class Database {
    private final Semaphore answers = new Semaphore(0);

    String query() throws InterruptedException {
        answers.acquire();
        return "no orders";
    }

    @GET
    @NonBlocking
    public int waitingQueries() {
        return answers.getQueueLength();
    }

    @POST
    @NonBlocking
    public void repair() {
        answers.release(1_000_000);
    }
}
