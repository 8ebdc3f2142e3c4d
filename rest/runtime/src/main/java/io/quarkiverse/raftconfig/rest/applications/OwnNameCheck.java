package io.quarkiverse.raftconfig.rest.applications;

import io.quarkiverse.raftconfig.cluster.ask.model.ApplicationBuild;
import io.quarkiverse.raftconfig.cluster.node.MemberNode;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Problem;

/**
 * Rejects new values for the name that an embedded store shows for itself. Without the setting {@code application}, that is
 * only {@code quarkus.application.name}, and the application has no own properties.
 *
 * @param build of the application on this node
 */
public record OwnNameCheck(Node node, ApplicationBuild build) {
    /** Returns {@code call}, unless its parameter {@code application} is that name, and nobody else reads its properties. */
    public ApiCall checked(ApiCall call) {
        String name = build.application();
        if (node instanceof MemberNode member && name.equals(call.get("application")) && !build.has(name)
                && member.applications().builds().stream().noneMatch(it -> it.has(name))
                && node.state().visible().tokens().stream().noneMatch(it -> it.scope().application().equals(name))) {
            throw Problem.invalid("application", "names the application in which this store is embedded. That application has "
                    + "no own properties, so the values would have no effect. Leave it out");
        }
        return call;
    }
}
