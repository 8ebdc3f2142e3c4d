package io.quarkiverse.raftconfig.api;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The response of {@code GET /caller}.
 *
 * @param authenticated null only if the response is not from a store
 */
public record CallerView(
        String name,
        @Nullable Boolean authenticated,
        List<String> read,
        List<String> write,
        List<String> readable,
        List<String> writable,
        boolean admin,
        boolean approves,
        List<Application> applications,
        @Nullable List<String> sharedProfiles,
        @Nullable String logout) {

    public record Application(String name, String right) {
    }
}
