package io.quarkiverse.raftconfig.rest.applications;

import java.time.Instant;
import java.util.Locale;
import java.util.Map;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.cluster.ask.model.ApplicationBuild;
import io.quarkiverse.raftconfig.cluster.ask.model.FailedStarts;
import io.quarkiverse.raftconfig.cluster.ask.model.InstanceStart;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.rest.access.Rights;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.http.Json;

/** Shows one caller the failed starts of an application, with the names of the properties that may have caused them. */
record FailedStartViews(ClientVisibleState state, Rights rights) {

    private static final int CHANGES_MAX = 100;

    ObjectNode view(FailedStarts failed) {
        InstanceStart latest = failed.latest();
        ApplicationBuild build = latest.build();
        ObjectNode view = Json.object().put("application", build.application());
        build.profiles().forEach(view.putArray("profiles")::add);
        ArrayNode starts = view.putArray("starts");
        failed.failures().forEach(start -> starts.addObject().put("node", start.node()).put("build", start.build().id())
                .put("revision", start.revision()).put("at", Instant.ofEpochMilli(start.beganAtMillis()).toString())
                .put("outcome", start.outcome().name().toLowerCase(Locale.ROOT)));
        view.put("changedSinceFailure", !differingFrom(latest.revision(), build).isEmpty());
        InstanceStart good = failed.lastGood();
        if (good != null) {
            addChanges(view.putObject("lastGood").put("revision", good.revision()).put("build", good.build().id()), good);
        }
        return view;
    }

    /** Names that are protected on this node count too, because the application may have opened them. */
    private Map<String, Revision> differingFrom(long revision, ApplicationBuild build) {
        return stateFor(build).differingFrom(revision, name -> build.mayRead(ParsedName.of(name).profile()));
    }

    /** A build whose profiles are unknown may read all names. */
    private ClientVisibleState stateFor(ApplicationBuild build) {
        return build.profiles().isEmpty() ? state : state.narrowedTo(PropertyOwners.readWith(build.profiles().stream()));
    }

    private void addChanges(ObjectNode view, InstanceStart good) {
        Map<String, Revision> all = differingFrom(good.revision(), good.build());
        var shown = all.entrySet().stream().filter(it -> rights.mayRead(it.getKey())).limit(CHANGES_MAX).toList();
        ArrayNode changes = view.putArray("changes");
        shown.forEach(it -> changes.addObject().put("name", it.getKey()).put("revision", it.getValue().revision())
                .put("by", it.getValue().by()).put("at", it.getValue().at().toString()));
        boolean isInHistory = good.revision() <= state.revision() && stateFor(good.build()).reaches(good.revision());
        view.put("complete", isInHistory && shown.size() == all.size());
        ArrayNode prefixes = view.putArray("rollbackPrefixes");
        if (isInHistory) {
            // Shared properties are named one by one: the empty prefix would also roll back all other applications.
            String own = ParsedName.withProfile(good.build().application(), "");
            shown.stream().map(Map.Entry::getKey).map(name -> name.startsWith(own) ? own : name).distinct()
                    .filter(prefix -> rights.coverAll(Right.WRITE, prefix)).forEach(prefixes::add);
        }
    }
}
