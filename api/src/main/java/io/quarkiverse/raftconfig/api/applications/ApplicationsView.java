package io.quarkiverse.raftconfig.api.applications;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.IfAny;

/** The response of {@code GET /applications}. */
public record ApplicationsView(
        long revision,
        List<Application> applications,
        long unknown,
        long sharedToken,
        List<String> unread,
        List<String> missingMembers,
        List<FailedStartsView> failedStarts,
        List<String> notRunning,
        List<InvalidToken> invalidTokens,
        List<Size> sizes,
        List<CutOff> cutOff) {

    public List<BuildView> buildsOf(String application) {
        return applications.stream().filter(it -> it.name.equals(application)).flatMap(it -> it.builds.stream()).toList();
    }

    public record Application(
            String name,
            long instances,
            long lowestRevision,
            long sharedToken,
            long notReady,
            List<BuildView> builds) {
    }

    public record InvalidToken(String id, String application) {
    }

    public record Size(String application, long bytes, @EvenNull @Nullable Long bytesMax, boolean nearlyFull) {
    }

    /**
     * The holders of a token that the store no longer has.
     *
     * @param token its id
     */
    public record CutOff(String token, long instances, @Nullable String application, @IfAny boolean atLeast) {
    }
}
