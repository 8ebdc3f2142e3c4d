package io.quarkiverse.raftconfig.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.quarkiverse.raftconfig.api.applications.ApplicationsView;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.StoreClient;

/**
 * Asks the instances of applications for their health. Each question runs their health checks, so in a large store it asks only
 * applications that have reported an instance as not ready.
 */
final class InstanceQuestions {
    private static final int APPLICATIONS_MAX = 10;
    private static final int INSTANCES_MAX = 100;

    private InstanceQuestions() {
    }

    /** By name, the response for each application that was asked; missing if the request has failed. */
    static Map<String, Json> ask(StoreClient store, List<ApplicationsView.Application> applications) {
        Map<String, Json> answers = new LinkedHashMap<>();
        chosen(applications).forEach(it -> answers.put(it.name(),
                store.tryToRead(Request.get("applications", it.name(), "instances").withoutTimeout())));
        return answers;
    }

    private static List<ApplicationsView.Application> chosen(List<ApplicationsView.Application> all) {
        if (all.size() == 1 || areFew(all)) {
            return all;
        }
        List<ApplicationsView.Application> chosen = new ArrayList<>();
        for (ApplicationsView.Application application : all) {
            if (application.notReady() > 0) {
                chosen.add(application);
                if (!areFew(chosen)) {
                    chosen.removeLast();
                }
            }
        }
        return chosen;
    }

    private static boolean areFew(List<ApplicationsView.Application> applications) {
        return applications.size() <= APPLICATIONS_MAX
                && applications.stream().mapToLong(it -> it.instances()).sum() <= INSTANCES_MAX;
    }
}
