package io.quarkiverse.raftconfig.runtime.boot;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quarkiverse.raftconfig.cluster.ask.KnownApplications;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.Schema;

/**
 * Warns once if only its type makes a property secret, and another build takes part in the cluster. That build may not know
 * the type, and would then store and show the value in clear text.
 */
final class TypedSecretWarning implements NodeListener {

    /** Members that have not announced their build yet would count as other builds, so the first check waits for them. */
    private static final Duration FIRST_CHECK = Duration.ofSeconds(10);

    private final KnownApplications applications;
    private final List<String> names;
    private final AtomicBoolean warned = new AtomicBoolean();

    private TypedSecretWarning(KnownApplications applications, List<String> names) {
        this.applications = applications;
        this.names = names;
    }

    static void watch(EmbeddedNode embedded, Schema schema) {
        List<String> names = schema.declarations().stream().filter(it -> it.has(DeclarationTrait.SECRET))
                .map(PropertyDeclaration::name).distinct()
                .filter(it -> !embedded.nameRules().isSecretByName(it)).toList();
        if (names.isEmpty()) {
            return;
        }
        TypedSecretWarning warning = new TypedSecretWarning(embedded.node().knownApplications(), names);
        if (embedded.node().isFollower()) {
            // A follower does not know the other builds, so it assumes that there are some.
            embedded.later(Duration.ZERO, warning::warn);
        } else {
            embedded.later(FIRST_CHECK, () -> {
                warning.check();
                embedded.node().addListener(warning);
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
