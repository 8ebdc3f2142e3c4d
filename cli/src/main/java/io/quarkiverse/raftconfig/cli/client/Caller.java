package io.quarkiverse.raftconfig.cli.client;

import java.util.List;

import io.quarkiverse.raftconfig.api.CallerView;

/**
 * The user's name and rights, as the store reports them.
 *
 * @param view the response of {@code GET /caller}; empty if it is not known
 */
public record Caller(CallerView view) {
    static Request request() {
        return Request.get("caller").withoutTimeout().needingNoRights();
    }

    public String name() {
        return view.name();
    }

    /** Whether the user is logged in, but may read nothing. False if the store has not answered. */
    public boolean lacksAllRights() {
        return Boolean.TRUE.equals(view.authenticated()) && view.read().isEmpty() && view.readable().isEmpty();
    }

    /** Whether the user may not read some values that apply with these profiles. False if the store has not answered. */
    public boolean lacksSomeOf(List<String> profiles) {
        List<String> shared = view.sharedProfiles();
        return view.authenticated() != null && !view.readable().contains("") && (shared == null
                || !profiles.stream().allMatch(it -> shared.contains(it) || view.readable().contains("%" + it + ".")));
    }

    /** What to tell a user who {@link #lacksAllRights}. */
    public String noRightsMessage() {
        return "You are logged in as " + name() + ", but have no rights in this store. "
                + "Ask its administrator for a role, and then log in again.";
    }
}
