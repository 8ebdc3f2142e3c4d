package io.quarkiverse.raftconfig.runtime.live;

import java.lang.reflect.Member;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.state.HypotheticalState;
import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.source.ConfigReadTracker;
import io.quarkiverse.raftconfig.runtime.source.LiveValues;
import io.quarkiverse.raftconfig.runtime.source.RaftConfigSource;
import io.quarkiverse.raftconfig.runtime.source.RecordedInputs;
import io.quarkiverse.raftconfig.runtime.usage.HeldValues;
import io.quarkiverse.raftconfig.runtime.usage.PropertyReaderFinder;
import io.smallrye.config.SmallRyeConfig;

/**
 * The parts of the application's configuration that a reload of beans and settings needs.
 *
 * @param state what {@code source} shows
 * @param application loads the application's classes
 * @param retrying makes an executor repeat the tasks that it rejects
 */
public record ReloadEnvironment(RaftConfigSource source, Supplier<StateWithTrial> state, LiveValues values, Schema schema,
        ConfigReadTracker reads,
        PropertyReaderFinder readers, HeldValues held, ClassLoader application, UnaryOperator<Executor> retrying) {
    /** @param isMadeLive whether the work is live only because of the setting {@code live}, and so gets the held values */
    RecordedInputs newInputs(boolean isMadeLive) {
        return new RecordedInputs(source, isMadeLive ? held::in : newest -> newest);
    }

    /** A new instance of a mapping, for {@code creation}. */
    Object mapped(Class<?> type, String prefix, BeanCreation creation) {
        Set<String> names = heldNames(creation);
        return names == null ? values.mapped(type, prefix) : values.mapped(type, prefix, names);
    }

    /** See {@link ConfigScopeContext#heldConfig}. */
    @Nullable
    SmallRyeConfig heldConfig(Member into, @Nullable BeanCreation creation) {
        if (held.isKeptBy(into, creation != null)) {
            return held.in(state.get()) instanceof HypotheticalState kept ? values.configWith(held.namesIn(kept), kept) : null;
        }
        Set<String> names = creation == null ? null : heldNames(creation);
        return names == null ? null : values.configWith(names, null);
    }

    /** A creation may see held or untried values, but the names of the newest state. Null if these are right for it. */
    private @Nullable Set<String> heldNames(BeanCreation creation) {
        StateWithTrial now = state.get();
        return creation.inputs != null && (now.hasTrial() || (creation.isMadeLive && held.in(now) instanceof HypotheticalState))
                ? held.namesIn(creation.inputs.state())
                : null;
    }

    /** The newest state. The configuration has cached its names, or those of a later one. */
    StateWithTrial newest() {
        StateWithTrial now = state.get();
        values.refreshNames(now);
        return now;
    }
}
