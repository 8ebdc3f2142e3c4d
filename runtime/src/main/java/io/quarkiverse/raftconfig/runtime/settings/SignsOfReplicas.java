package io.quarkiverse.raftconfig.runtime.settings;

import static io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.key;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/** Finds evidence that a node whose settings name no peers was meant to be one of several replicas. */
final class SignsOfReplicas {
    /** The name of a second or later pod of a StatefulSet: pods are numbered from 0. */
    private static final Pattern LATER_POD = Pattern.compile(".+-[1-9]\\d{0,2}");

    /** Ends with the hash of the template and five random characters, for which Kubernetes uses no vowels. */
    private static final Pattern POD_OF_DEPLOYMENT = Pattern
            .compile(".+-[b-df-hj-np-tv-xz24-9]{5,10}-[b-df-hj-np-tv-xz24-9]{5}");

    private SignsOfReplicas() {
    }

    /** Returns a clause for a message; null if there is no evidence. */
    static @Nullable String find(ConfiguredSettingNames configured, Map<String, String> environment) {
        String pod = environment.containsKey("KUBERNETES_SERVICE_HOST") ? environment.getOrDefault("HOSTNAME", "") : "";
        if (POD_OF_DEPLOYMENT.matcher(pod).matches()) {
            return pod + " is named like the pod of a Deployment";
        } else if (LATER_POD.matcher(pod).matches()) {
            return pod + " is named like a second or later pod of a StatefulSet";
        }
        return Stream.of("members", "discovery.service", "join").filter(configured::areForOtherProfile).findFirst()
                .map(setting -> "another profile has " + key(setting)).orElse(null);
    }
}
