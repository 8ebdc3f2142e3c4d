package io.quarkiverse.raftconfig.cli;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.Caller;
import io.quarkiverse.raftconfig.cli.client.Response;
import io.quarkiverse.raftconfig.cli.client.StoreClient;

/**
 * Two stores that are compared, each with its own login. A team's login reads only some applications. The others must not look
 * as if that store lacked them, so only what both logins can read is compared.
 *
 * @param profiles the profiles that both logins can read; null if both can read everything
 */
record StorePair(CommandContext context, StoreClient source, StoreClient target, @Nullable String prefix,
        @Nullable Set<String> profiles) {

    static StorePair of(CommandContext context, String from, String to, @Nullable String prefix) {
        StoreClient source = context.store(from);
        StoreClient target = context.store(to);
        String start = context.stored(Objects.requireNonNullElse(prefix, ""));
        Set<String> profiles = Stream.of(source, target).flatMap(it -> Stream.ofNullable(readableProfiles(it, start)))
                .reduce((one, other) -> new TreeSet<>(one.stream().filter(other::contains).toList())).orElse(null);
        if (profiles != null) {
            context.terminal().note("One login can't read all applications. Only these are compared: shared properties"
                    + profiles.stream().map(it -> ", " + it).collect(Collectors.joining()) + ".");
        }
        return new StorePair(context, source, target, prefix, profiles);
    }

    /** Null if an export of the names that begin with {@code start} is complete, or is rejected. */
    private static @Nullable Set<String> readableProfiles(StoreClient store, String start) {
        if (!start.matches("(%[^.]*)?")) {
            return null;
        }
        Caller caller = store.caller();
        List<String> read = caller.view().read();
        if (read.contains("") || caller.lacksAllRights()) {
            return null;
        }
        Set<String> profiles = new TreeSet<>(Objects.requireNonNullElse(caller.view().sharedProfiles(), List.of()));
        read.stream().filter(it -> it.matches("%[^.]+\\."))
                .forEach(it -> profiles.add(it.substring(1, it.length() - 1)));
        return profiles;
    }

    boolean areSame() {
        String cluster = source.status().value().clusterId();
        return cluster != null && cluster.equals(target.status().value().clusterId());
    }

    String sameStoreWarning() {
        return source.name() + " and " + target.name() + " are the same store. Check their URLs.";
    }

    ExportedProperties export(StoreClient store) {
        Response response = store.send(context.request("GET", "export").with("prefix", prefix).with("format", "json"));
        return new ExportedProperties(context, response.json().only(this::isCompared), response.revision());
    }

    private boolean isCompared(String name) {
        return profiles == null || !name.startsWith("%") || profiles.contains(name.substring(1, name.indexOf('.')));
    }
}
