package io.quarkiverse.raftconfig.runtime;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.NodeListener;
import io.quarkiverse.raftconfig.log.RaftConfigLog;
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

    /** Until then, members with the same build have announced it. */
    private static final Duration FIRST_CHECK = Duration.ofSeconds(10);

    private final Node node;
    private final List<String> names;
    private final AtomicBoolean warned = new AtomicBoolean();

    private TypedSecretWarning(Node node, List<String> names) {
        this.node = node;
        this.names = names;
    }

    static void watch(EmbeddedNode embedded, Schema schema) {
        List<String> names = schema.declarations().stream().filter(it -> it.has(DeclarationTrait.SECRET))
                .map(PropertyDeclaration::name).distinct()
                .filter(it -> !embedded.nameRules().isSecretByName(it)).toList();
        if (!names.isEmpty()) {
            TypedSecretWarning secrets = new TypedSecretWarning(embedded.node(), names);
            embedded.later(embedded.node().isFollower() ? Duration.ZERO : FIRST_CHECK, () -> {
                secrets.check();
                embedded.node().addListener(secrets);
            });
        }
    }

    @Override
    public void stateChanged(PublishedState before, PublishedState after) {
        check();
    }

    private void check() {
        if (!warned.get() && mayMeetOtherBuilds() && warned.compareAndSet(false, true)) {
            RaftConfigLog.LOG.secretByTypeOnly(PropertyName.shortened(names, name -> name));
        }
    }

    /** A follower does not know the other builds, so it assumes that there are some. */
    private boolean mayMeetOtherBuilds() {
        return !(node instanceof MemberNode member) || member.applications().hasOtherBuilds();
    }
}
