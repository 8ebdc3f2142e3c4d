package io.quarkiverse.raftconfig.runtime.boot;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.node.NodeThreads;
import io.quarkiverse.raftconfig.cluster.ports.WorkTimeMetrics;
import io.quarkiverse.raftconfig.cluster.wire.VertxLoop;
import io.quarkiverse.raftconfig.writes.call.CallingThread;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.runtime.BlockingOperationControl;
import io.quarkus.security.identity.CurrentIdentityAssociation;
import io.vertx.core.Context;
import io.vertx.core.Vertx;

/**
 * The calling thread in a Quarkus application. {@link #others} are not the worker threads of Quarkus: these would inherit the
 * Vert.x context of the node, and all of them may be blocked while they wait for an answer.
 */
public final class QuarkusCallingThread implements CallingThread {
    private final ClassLoader application;
    private final String applicationName;
    private final WorkTimeMetrics times;
    private final Executor others;

    public QuarkusCallingThread(ClassLoader application, String applicationName, WorkTimeMetrics times, Node node) {
        this.others = node.retrying(
                new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS, new SynchronousQueue<>(), this::thread));
        this.application = application;
        this.applicationName = applicationName;
        this.times = times;
    }

    private Thread thread(Runnable task) {
        Thread thread = NodeThreads.daemon("raft-config-answers", task);
        thread.setContextClassLoader(application);
        return thread;
    }

    @Override
    public boolean mayBlock() {
        return BlockingOperationControl.isBlockingAllowed();
    }

    @Override
    public CompletionStage<String> caller() {
        ArcContainer container = Arc.container();
        CurrentIdentityAssociation callers = container == null || !container.requestContext().isActive() ? null
                : container.select(CurrentIdentityAssociation.class).orNull();
        if (callers == null) {
            return CompletableFuture.completedFuture(applicationName);
        }
        // Without proactive authentication the caller may not be authenticated yet. Wrong credentials are rejected elsewhere.
        return callers.getDeferredIdentity().map(it -> it.isAnonymous() ? applicationName : it.getPrincipal().getName())
                .onFailure().recoverWithItem(applicationName).subscribeAsCompletionStage();
    }

    @Override
    public Executor answers() {
        Context context = Vertx.currentContext();
        // What follows an answer may block, such as a line of the audit log. So it must not run on a loop of the node.
        return context == null || VertxLoop.isAnyCurrent() ? others : task -> context.runOnContext(ignored -> task.run());
    }

    @Override
    public Executor others() {
        return times.tracer().withTrace(others);
    }
}
