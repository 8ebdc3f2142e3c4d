package io.quarkiverse.raftconfig.writes.kinds;

import java.util.stream.Stream;

import io.quarkiverse.raftconfig.properties.command.Outcome;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.writes.model.CompletedWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WriteContext;
import io.quarkiverse.raftconfig.writes.model.WriteKind;
import io.quarkiverse.raftconfig.writes.model.WritePolicy;

/** What most kinds have in common: their command is one transaction, and the audit log lists its names. */
abstract class TransactionWrite extends WriteKind {
    TransactionWrite(WritePolicy policy) {
        super(policy);
    }

    @Override
    public StampedCommand encode(Write write, WriteContext context) {
        return CommandEncoder.transaction(write, context);
    }

    @Override
    public Transaction encodeProposal(Write write) {
        return CommandEncoder.proposal(write);
    }

    @Override
    public CompletedWrite result(Write write, Outcome outcome, WriteContext before, ClientVisibleState after) {
        Outcome.Applied applied = (Outcome.Applied) outcome;
        return OutcomeDecoder.ofTransaction(write, applied, before)
                .cancelling(OutcomeDecoder.cancelledPlans(write, applied, before, after));
    }

    @Override
    public String describe(Write write) {
        return PropertyName.shortened(Stream.concat(write.changes().stream(), write.internal().stream())
                .map(it -> describe(it.name(), it.value() == null)).distinct().toList(), text -> text);
    }

    /** Leaves out the removals of absent properties. */
    @Override
    public String describe(Write write, Outcome.Applied outcome) {
        return PropertyName.shortened(outcome.results().stream().filter(it -> it.property() != null || it.existed()).toList(),
                it -> describe(it.name(), it.property() == null));
    }

    private static String describe(String name, boolean isRemoved) {
        return RecordKind.of(name).describeChange(name, isRemoved);
    }
}
