package io.quarkiverse.raftconfig.rest.applications;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.cluster.ports.PeerRequest;
import io.quarkiverse.raftconfig.cluster.ports.RejectedValues;
import io.quarkiverse.raftconfig.fleet.Fleet;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.PublishedState;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.cluster.MemberQueries;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.PageCursor;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.quarkiverse.raftconfig.rest.http.Responses;
import io.quarkiverse.raftconfig.rest.properties.EffectViews;
import io.quarkiverse.raftconfig.rest.properties.PropertyReads;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.quarkiverse.raftconfig.runtime.usage.OutdatedValueFinder;
import io.quarkiverse.raftconfig.runtime.usage.PropertyUsageAnalyzer;
import io.quarkiverse.raftconfig.runtime.usage.UsageReporter;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.smallrye.mutiny.Uni;

/**
 * Lists which replicated properties the application on a node uses, and what it gets from other config sources. Only that
 * node knows, so other nodes ask it. The pages show the current state and not one revision, because the other sources have no
 * revisions.
 */
public final class EffectiveValueReads {
    /** The size of a page, because nodes exchange a page in one message. */
    private static final long PAGE_BYTES = 1 << 20;

    private final Fleet fleet;
    private final Node node;
    private final NameRules names;
    private final UsageReporter usageReporter;
    private final PropertyUsageAnalyzer usageAnalyzer;
    private final OutdatedValueFinder outdatedValueFinder;
    private final LiveComponentRegistry components;
    private final OverrideResolver overrideResolver;
    private final DeployedValueViews deployedViews;

    public EffectiveValueReads(Fleet fleet, ConfigClient client, UsageReporter usageReporter, LiveComponentRegistry components,
            DeployedValueViews deployedViews) {
        this.fleet = fleet;
        this.node = fleet.node();
        this.names = client.validator().names();
        this.usageReporter = usageReporter;
        this.usageAnalyzer = usageReporter.usageAnalyzer();
        this.outdatedValueFinder = usageReporter.outdatedValueFinder();
        this.components = components;
        this.overrideResolver = usageReporter.overrideResolver();
        this.deployedViews = deployedViews;
    }

    public Uni<ResponseBuilder> read(ApiCall call, String id) {
        String prefix = call.storedPrefix();
        int limit = call.limit();
        PageCursor cursor = call.cursor();
        Caller.of(call).requireReadBelow(prefix);
        call.throwIfInvalid();
        var pageRequest = new PeerRequest.Effective(node.limits().request().toMillis(), limit, prefix,
                cursor == null ? null : cursor.after(), Caller.of(call).rights().have(Right.ADMIN));
        return MemberQueries.of(node, id, pageRequest, () -> Uni.createFrom().item(() -> page(pageRequest)))
                .map(page -> page.has("next") ? Responses.ok(page).header("Link",
                        PropertyReads.link(call, prefix, limit, page.get("next").textValue())) : Responses.ok(page));
    }

    public ObjectNode page(PeerRequest.Effective request) {
        ClientVisibleState state = node.state().visible();
        ObjectNode view = Json.object().put("nodeId", node.status().identity().nodeId().value())
                .put("revision", state.revision()).put("ordinal", overrideResolver.ordinal());
        ArrayNode stored = view.putArray("properties");
        ArrayNode declared = view.putArray("notStored");
        SortedMap<String, Property> properties = new TreeMap<>();
        state.table().page(request.prefix(), request.after(), request.limit() + 1).forEach(it -> properties.put(it.name(), it));
        SortedSet<String> all = deployedViews.names(request.prefix(), request.after());
        all.addAll(properties.keySet());
        List<RejectedValues> rejections = components.rejections();
        long bytes = 0;
        String last = "";
        for (String name : all) {
            if (stored.size() + declared.size() == request.limit() || bytes > PAGE_BYTES) {
                return withOldValues(view, request, last).put("next", new PageCursor(state.revision(), last).toString());
            }
            Property property = properties.get(name);
            if (property != null) {
                stored.add(view(property, request.environment(), rejections));
                bytes += PublishedState.sizeBytes(property);
            } else {
                ObjectNode other = deployedViews.view(name, request.environment());
                addRejections(other, name, rejections);
                declared.add(other);
                bytes += name.length() + other.path("value").asText().length();
            }
            last = name;
        }
        return withOldValues(view, request, null);
    }

    /**
     * Adds the names of this page of which this instance or its followers use an older value. They need not be stored any more.
     *
     * @param last null on the last page
     */
    private ObjectNode withOldValues(ObjectNode view, PeerRequest.Effective request, @Nullable String last) {
        String after = request.after();
        Predicate<String> isOnPage = name -> name.startsWith(request.prefix()) && (after == null || name.compareTo(after) > 0)
                && (last == null || name.compareTo(last) <= 0);
        SortedMap<String, SortedSet<String>> own = outdatedValueFinder.find(isOnPage);
        SortedMap<String, Long> ofFollowers = fleet.followers().outdated().byName();
        ArrayNode list = view.put("followers", fleet.followers().total().followers()).putArray("restartPending");
        Stream.concat(own.keySet().stream(), ofFollowers.keySet().stream().filter(isOnPage)).sorted().distinct()
                .forEach(name -> {
                    ObjectNode application = list.addObject().put("name", name)
                            .put("followers", ofFollowers.getOrDefault(name, 0L));
                    own.getOrDefault(name, Collections.emptySortedSet()).forEach(application.putArray("places")::add);
                });
        return view;
    }

    private ObjectNode view(Property property, boolean environment, List<RejectedValues> rejections) {
        String name = property.name();
        OverrideResolver.Winner winner = overrideResolver.winner(property, ParsedName.of(name).withoutProfile());
        boolean tried = overrideResolver.isTried(name);
        boolean effective = !tried && overrideResolver.sees(property, winner);
        ObjectNode view = EffectViews
                .add(PropertyViews.current(property, names), usageReporter.of(name), usageAnalyzer.isOfInactiveProfile(name))
                .put("effective", effective)
                .put("protected", names.isProtected(name));
        if (effective && addRejections(view, name, rejections)) {
            view.put("effective", false);
        }
        if (view.has("ignoredBy") && !usageReporter.of(name).isUsed()) {
            view.put("effective", false);
        }
        if (tried) {
            view.put("tried", true);
        }
        if (tried || effective || winner.source() == null) {
            // No source overrides it: the application does not use it because its name is protected or has another profile.
            view.putNull("shadowedBy");
            deployedViews.addDeployed(view, ParsedName.of(name).withoutProfile(), environment);
        } else {
            PropertyViews.addShadow(view, winner);
            deployedViews.add((ObjectNode) view.get("shadowedBy"), ParsedName.of(winner.name()).withoutProfile(), environment);
        }
        return view;
    }

    /** Returns whether a place has rejected the present value of {@code name}. */
    private static boolean addRejections(ObjectNode view, String name, List<RejectedValues> rejections) {
        rejections.stream().flatMap(it -> Stream.ofNullable(it.among(List.of(name))))
                .forEach(it -> view.withArray("rejectedBy").addObject().put("place", it.place()).put("reason", it.reason()));
        return view.has("rejectedBy");
    }
}
