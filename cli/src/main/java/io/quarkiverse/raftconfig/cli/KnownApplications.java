package io.quarkiverse.raftconfig.cli;

import java.util.Comparator;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.applications.ApplicationsView;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.ExitCode;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.StoreClient;

/**
 * The applications that run, or have properties or a token. To the store, a mistyped {@code --app} is only an application
 * without properties, so a command with an empty result looks it up here.
 */
final class KnownApplications {
    private static final int TYPOS_MAX = 2;

    private KnownApplications() {
    }

    /** @throws CommandFailure if none of the stores knows the application of {@code --app} */
    static void require(CommandContext context, StoreClient... stores) {
        problem(context.application, stores).ifPresent(problem -> {
            throw new CommandFailure(ExitCode.NOT_FOUND, problem);
        });
    }

    /** For commands whose exit code must stay 0. */
    static void warnIfUnknown(CommandContext context) {
        problem(context.application, context.store()).ifPresent(context.terminal()::note);
    }

    /** Empty also if a store can't say which applications it has. */
    private static Optional<String> problem(@Nullable String application, StoreClient... stores) {
        if (application == null) {
            return Optional.empty();
        }
        SortedSet<String> known = new TreeSet<>();
        for (StoreClient store : stores) {
            ApplicationsView all = store.tryToRead(Request.get("applications").withoutTimeout(), ApplicationsView.class);
            if (all == null) {
                return Optional.empty();
            }
            known.addAll(all.notRunning());
            all.applications().forEach(it -> known.add(it.name()));
        }
        if (known.contains(application)) {
            return Optional.empty();
        }
        return Optional.of("The application " + application + " does not run, and has no properties. "
                + known.stream().filter(it -> distance(application, it) <= TYPOS_MAX)
                        .min(Comparator.comparingInt(it -> distance(application, it))).map(it -> "Did you mean " + it + "?")
                        .orElse("raft-config status lists the applications."));
    }

    /** How many characters of the longer name are not in the longest sequence that both have, ignoring case. */
    private static int distance(String one, String other) {
        int[][] common = new int[one.length() + 1][other.length() + 1];
        for (int i = 0; i < one.length(); i++) {
            for (int j = 0; j < other.length(); j++) {
                common[i + 1][j + 1] = one.regionMatches(true, i, other, j, 1) ? common[i][j] + 1
                        : Math.max(common[i][j + 1], common[i + 1][j]);
            }
        }
        return Math.max(one.length(), other.length()) - common[one.length()][other.length()];
    }
}
