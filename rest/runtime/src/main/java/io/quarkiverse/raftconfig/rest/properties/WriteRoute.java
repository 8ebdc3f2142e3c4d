package io.quarkiverse.raftconfig.rest.properties;

import static io.quarkiverse.raftconfig.rest.properties.WriteRoute.Capability.APPROVAL;
import static io.quarkiverse.raftconfig.rest.properties.WriteRoute.Capability.AWAIT;
import static io.quarkiverse.raftconfig.rest.properties.WriteRoute.Capability.COMMENT;
import static io.quarkiverse.raftconfig.rest.properties.WriteRoute.Capability.IF_NONE_MATCH;
import static io.quarkiverse.raftconfig.rest.properties.WriteRoute.Capability.PASSWORDS;
import static io.quarkiverse.raftconfig.rest.properties.WriteRoute.Capability.SCHEDULE;
import static io.quarkiverse.raftconfig.rest.properties.WriteRoute.Capability.SECRET;
import static io.quarkiverse.raftconfig.rest.properties.WriteRoute.Capability.TEXT_RESPONSE;
import static io.quarkiverse.raftconfig.rest.properties.WriteRoute.Capability.TRIAL;

import java.util.Set;

import io.quarkiverse.raftconfig.writes.model.WritePolicy;

/**
 * The routes that make a write, and what their requests may have.
 * All take {@code dryRun}, {@code timeout} and the parameters of their rules.
 */
@SuppressWarnings("ImmutableEnumChecker") // Its set is unmodifiable.
public enum WriteRoute {
    PUT(WritePolicy.CHANGE, AWAIT, APPROVAL, COMMENT, TRIAL, SCHEDULE, SECRET, IF_NONE_MATCH),
    DELETE(WritePolicy.CHANGE, AWAIT, APPROVAL, COMMENT, TRIAL, SCHEDULE, IF_NONE_MATCH),
    PATCH(WritePolicy.CHANGE, AWAIT, APPROVAL, COMMENT, TRIAL, SCHEDULE, SECRET),
    TRANSACT(WritePolicy.CHANGE, AWAIT, APPROVAL, COMMENT, TRIAL, SECRET),
    IMPORT(WritePolicy.IMPORT, AWAIT, APPROVAL, COMMENT, TRIAL, PASSWORDS, TEXT_RESPONSE),
    UNDO(WritePolicy.UNDO, AWAIT, APPROVAL, COMMENT, TRIAL),
    ROLLBACK(WritePolicy.ROLLBACK, AWAIT, APPROVAL, COMMENT),
    APPROVE(WritePolicy.APPROVE, AWAIT),
    RESTORE(WritePolicy.RESTORE, AWAIT, IF_NONE_MATCH),
    CANCEL(WritePolicy.CANCEL, APPROVAL, COMMENT, IF_NONE_MATCH),
    RETIRE(WritePolicy.RETIRE, APPROVAL, COMMENT);

    enum Capability {
        AWAIT,
        APPROVAL,
        COMMENT,
        /** With the {@link TrialParameters}. */
        TRIAL,
        /** {@code at} and {@code until}. */
        SCHEDULE,
        SECRET,
        PASSWORDS,
        /** It can answer in plain text. */
        TEXT_RESPONSE,
        /** It does not reject that header. */
        IF_NONE_MATCH
    }

    private final WritePolicy policy;
    private final Set<Capability> capabilities;

    WriteRoute(WritePolicy policy, Capability... capabilities) {
        this.policy = policy;
        this.capabilities = Set.of(capabilities);
    }

    WritePolicy policy() {
        return policy;
    }

    boolean has(Capability capability) {
        return capabilities.contains(capability);
    }
}
