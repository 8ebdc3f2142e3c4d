package io.quarkiverse.raftconfig.runtime.boot;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.checks.KnownApplications;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.Schema;

/**
 * Warns once if only its type makes a property secret, and another build takes part in the cluster. That build may not know
 * the type, and would then store and show the value in clear text.
 */
record TypedSecretWarning(KnownApplications applications, List<String> names, AtomicBoolean warned) implements NodeListener {

    /** Members that have not announced their build yet would count as other builds, so the first check waits for them. */
    private static final Duration FIRST_CHECK = Duration.ofSeconds(10);

    static void watch(Fleet fleet, Schema schema, NameRules rules, BiConsumer<Duration, Runnable> later) {
        List<String> names = schema.declarations().stream().filter(it -> it.has(DeclarationTrait.SECRET))
                .map(PropertyDeclaration::name).distinct()
                .filter(it -> !rules.isSecretByName(it)).toList();
        if (names.isEmpty()) {
            return;
        }
        TypedSecretWarning warning = new TypedSecretWarning(fleet.knownApplications(), names, new AtomicBoolean());
        if (fleet.node().isFollower()) {
            // A follower does not know the other builds, so it assumes that there are some.
            later.accept(Duration.ZERO, warning::warn);
        } else {
            later.accept(FIRST_CHECK, () -> {
                warning.check();
                fleet.node().addListener(warning);
            });
        }
    }

    @Override
    public void stateChanged(PublishedState before, PublishedState after) {
        check();
    }

    private void check() {
        if (!warned.get() && applications.hasOtherBuilds() && warned.compareAndSet(false, true)) {
            warn();
        }
    }

    private void warn() {
        RaftConfigLog.LOG.secretByTypeOnly(PropertyName.shortened(names, name -> name));
    }
}
