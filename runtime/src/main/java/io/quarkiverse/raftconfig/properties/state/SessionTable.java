package io.quarkiverse.raftconfig.properties.state;

import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

import io.quarkiverse.raftconfig.properties.bytes.MalformedStateException;
import io.quarkiverse.raftconfig.properties.bytes.StateReader;
import io.quarkiverse.raftconfig.properties.bytes.StateWriter;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.StoredOutcome;
import io.quarkiverse.raftconfig.properties.command.StoredOutcomeCodec;

/**
 * The last write of each client session, so that a repeated {@link SessionCommand} is not applied twice. The longest idle
 * session comes first. Immutable.
 *
 * @param forgottenUpTo the index of the last write whose session is forgotten; 0 for none
 */
record SessionTable(TreePMap<Long, Last> byIndex, TreePMap<Long, Last> bySession, long forgottenUpTo) {

    static final SessionTable EMPTY = new SessionTable(TreePMap.empty(), TreePMap.empty(), 0);

    /** Index and times are those of the entry that made it, as in {@link IdempotencyRecord}. */
    record Last(long session, long serial, long index, long atMillis, long shownMillis, StoredOutcome storedOutcome) {
    }

    int size() {
        return byIndex.size();
    }

    @Nullable
    Last find(long session) {
        return bySession.get(session);
    }

    /** Whether {@code command} was or may have been applied before: then it must be rejected. Part of the format. */
    boolean isTooLateFor(SessionCommand command) {
        Last last = find(command.session());
        return last == null ? command.begunAfter() < forgottenUpTo : command.serial() <= last.serial();
    }

    SessionTable with(Last last) {
        Last before = find(last.session());
        TreePMap<Long, Last> others = before == null ? byIndex : byIndex.minus(before.index());
        return new SessionTable(others.plus(last.index(), last), bySession.plus(last.session(), last), forgottenUpTo);
    }

    /** Without those that are idle for {@code ageMillis} or longer, and with at most {@code max}. Part of the format. */
    SessionTable within(int max, long nowMillis, long ageMillis) {
        SessionTable rest = this;
        while (!rest.byIndex.isEmpty()) {
            Last oldest = rest.byIndex.firstEntry().getValue();
            if (rest.byIndex.size() <= max && nowMillis - oldest.atMillis() < ageMillis) {
                break;
            }
            rest = new SessionTable(rest.byIndex.minusFirstEntry(), rest.bySession.minus(oldest.session()), oldest.index());
        }
        return rest;
    }

    boolean hasShownTimes() {
        return byIndex.values().stream().anyMatch(last -> last.shownMillis() != last.atMillis());
    }

    void writeTo(StateWriter out, boolean withShownTimes) {
        out.number(forgottenUpTo).all(byIndex.values(), (to, last) -> {
            to.number(last.session()).number(last.serial()).number(last.index()).number(last.atMillis());
            if (withShownTimes) {
                to.number(last.shownMillis());
            }
            StoredOutcomeCodec.write(to, last.storedOutcome());
        });
    }

    static SessionTable readFrom(StateReader in, boolean withShownTimes) {
        SessionTable table = new SessionTable(TreePMap.empty(), TreePMap.empty(), in.number());
        long before = table.forgottenUpTo;
        for (Last last : in.all(it -> readLast(it, withShownTimes))) {
            if (last.index() <= before || table.find(last.session()) != null) {
                throw new MalformedStateException("the sessions are not in order");
            }
            table = table.with(last);
            before = last.index();
        }
        return table;
    }

    private static Last readLast(StateReader in, boolean withShownTimes) {
        long session = in.number();
        long serial = in.number();
        long index = in.number();
        long atMillis = in.number();
        return new Last(session, serial, index, atMillis, withShownTimes ? in.number() : atMillis, StoredOutcomeCodec.read(in));
    }
}
