package io.quarkiverse.raftconfig.writes.steps;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.properties.state.CollectionForms;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.writes.call.RetryingNodeClient;
import io.quarkiverse.raftconfig.writes.kinds.FormReplacement;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.rules.WriteValidator;

/** Provides the state against which a write is checked: that of this node, or the result of a linearizable read. */
record WriteContextReader(RetryingNodeClient nodeClient, WriteValidator validator, RuleStages rules,
        OtherApplicationsCheck applications) {

    /** With the state of this node, which may lag behind. */
    WriteContext local() {
        return contextOf(nodeClient.node().state());
    }

    /**
     * What a write needs of the state.
     *
     * @param dependsOnState whether stored values matter for it
     * @param isKeyKnown whether this node knows its idempotency key already
     */
    record StateNeed(boolean dependsOnState, boolean isKeyKnown) {

        /**
         * A write that depends on stored values, and a retry, continue on a thread that may block, because the validators of
         * the application may block. Any other write stays on the calling thread.
         */
        Executor executorAfterRead(WriteCall call) {
            return dependsOnState || isKeyKnown ? call.others() : Runnable::run;
        }
    }

    /** @param asked the write with the names that its caller has given */
    StateNeed needOf(Write asked, Write draft, WriteContext local) {
        return new StateNeed(dependsOnState(draft, local) || StoredNames.dependOnState(asked, local),
                local.firstAttempt(draft) != null);
    }

    /** Makes a linearizable read if the write depends on stored values, unless it is a retry or its caller has made one. */
    CompletableFuture<WriteContext> read(WriteCall call, StateNeed need, WriteContext local) {
        return need.dependsOnState() && !need.isKeyKnown() && !call.asked().is(Write.Option.AFTER_READ) ? current(call)
                : CompletableFuture.completedFuture(local);
    }

    /** After a linearizable read. May complete on the loop of the node. */
    CompletableFuture<WriteContext> current(WriteCall call) {
        return nodeClient.reading(ReadOptions.LINEARIZABLE, call.deadline()).thenApply(this::contextOf);
    }

    private boolean dependsOnState(Write write, WriteContext local) {
        // For the dry run of a follower, the follower makes the read itself.
        boolean needsPreview = write.isOnlyChecked() && write.origin() != Write.Origin.FOLLOWER;
        return !write.kind().listsChanges() || rules.needCurrentState(write) || needsPreview
                || FormReplacement.concerns(write, local) || applications.needCurrentState(write, local);
    }

    private WriteContext contextOf(PublishedState state) {
        return new WriteContext(nodeClient.fleet(), state, validator.encryption(),
                new CollectionForms(this::isMap, validator.values()::isSingle,
                        nodeClient.fleet().knownApplications()::mayUseWithoutMap),
                validator.limits().keysAgeMillis());
    }

    private boolean isMap(String name) {
        return validator.values().isInjectedMap(name) || nodeClient.fleet().knownApplications().injectsAsMap(name);
    }
}
