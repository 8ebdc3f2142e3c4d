package io.quarkiverse.raftconfig.rest.applications;

import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.fleet.MemberFleet;
import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.name.Embedding;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Problem;

/**
 * Checks the parameters that mean something else in an embedded store. If its application lacks the setting
 * {@code application}, it has no own properties, although the status shows it under its {@code quarkus.application.name}.
 *
 * @param build of the application on this node
 */
public record EmbeddedStoreChecks(Fleet fleet, ApplicationBuild build, Embedding embedding) {
    /** Returns {@code call}, unless it writes own properties of that application, and nobody else reads them. */
    public ApiCall checked(ApiCall call) {
        String name = build.application();
        if (fleet instanceof MemberFleet member && name.equals(call.get("application")) && !build.has(name)
                && member.applications().builds().stream().noneMatch(it -> it.has(name))
                && fleet.node().state().visible().tokens().stream().noneMatch(it -> it.scope().application().equals(name))) {
            throw Problem.invalid("application", "names the application in which this store is embedded. That application has "
                    + "no own properties, so the values would have no effect. Leave out this option");
        }
        return call;
    }

    /** In a store for several applications, a forgotten {@code application} would share the values of a file with all. */
    public ApiCall checkedImport(ApiCall call) {
        if (call.get("profile") != null && call.get("application") == null && build.has(build.application())
                && !embedding.isEmbedded()) {
            call.checks().addViolation("profile", "must be sent together with application");
        }
        return checked(call);
    }
}
