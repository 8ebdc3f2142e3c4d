package io.quarkiverse.raftconfig.rest.applications;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import jakarta.ws.rs.core.Response.ResponseBuilder;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.api.applications.EffectivePage;
import io.quarkiverse.raftconfig.api.applications.FailedPlace;
import io.quarkiverse.raftconfig.api.applications.OriginView;
import io.quarkiverse.raftconfig.api.properties.ValueView;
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
        return MemberQueries.of(node, id, pageRequest, () -> Uni.createFrom().item(() -> page(pageRequest))).map(page -> {
            String next = Json.read(page, EffectivePage.class).next();
            return Responses.ok(page).header("Link", next == null ? null : PropertyReads.link(call, prefix, limit, next));
        });
    }

    public EffectivePage page(PeerRequest.Effective request) {
        ClientVisibleState state = node.state().visible();
        List<EffectivePage.Stored> stored = new ArrayList<>();
        List<EffectivePage.NotStored> declared = new ArrayList<>();
        SortedMap<String, Property> properties = new TreeMap<>();
        state.table().page(request.prefix(), request.after(), request.limit() + 1).forEach(it -> properties.put(it.name(), it));
        SortedSet<String> all = deployedViews.names(request.prefix(), request.after());
        all.addAll(properties.keySet());
        List<RejectedValues> rejections = components.rejections();
        long bytes = 0;
        String last = "";
        String next = null;
        for (String name : all) {
            if (stored.size() + declared.size() == request.limit() || bytes > PAGE_BYTES) {
                next = new PageCursor(state.revision(), last).toString();
                break;
            }
            Property property = properties.get(name);
            if (property != null) {
                stored.add(view(property, request.environment(), rejections));
                bytes += PublishedState.sizeBytes(property);
            } else {
                OriginView origin = deployedViews.used(name, request.environment());
                declared.add(new EffectivePage.NotStored(name, origin, placesThatReject(name, rejections)));
                bytes += name.length() + lengthOf(origin);
            }
            last = name;
        }
        return new EffectivePage(node.status().identity().nodeId().value(), state.revision(), overrideResolver.ordinal(),
                stored,
                declared, fleet.followers().total().followers(), outdated(request, next == null ? null : last), next);
    }

    private static int lengthOf(@Nullable OriginView origin) {
        ValueView content = origin instanceof OriginView.Found found ? found.content() : null;
        return content == null || content.value() == null ? 0 : content.value().length();
    }

    /**
     * The names of this page of which this instance or its followers use an older value. They need not be stored any more.
     *
     * @param last null on the last page
     */
    private List<EffectivePage.Outdated> outdated(PeerRequest.Effective request, @Nullable String last) {
        String after = request.after();
        Predicate<String> isOnPage = name -> name.startsWith(request.prefix()) && (after == null || name.compareTo(after) > 0)
                && (last == null || name.compareTo(last) <= 0);
        SortedMap<String, SortedSet<String>> own = outdatedValueFinder.find(isOnPage);
        SortedMap<String, Long> ofFollowers = fleet.followers().outdated().byName();
        return Stream.concat(own.keySet().stream(), ofFollowers.keySet().stream().filter(isOnPage)).sorted().distinct()
                .map(name -> new EffectivePage.Outdated(name, ofFollowers.getOrDefault(name, 0L),
                        List.copyOf(own.getOrDefault(name, Collections.emptySortedSet()))))
                .toList();
    }

    private EffectivePage.Stored view(Property property, boolean environment, List<RejectedValues> rejections) {
        String name = property.name();
        OverrideResolver.Winner winner = overrideResolver.winner(property, ParsedName.of(name).withoutProfile());
        boolean tried = overrideResolver.isTried(name);
        boolean wins = !tried && overrideResolver.sees(property, winner);
        var usage = usageReporter.of(name);
        List<FailedPlace> rejectedBy = wins ? placesThatReject(name, rejections) : List.of();
        boolean isIgnored = !usage.ignoredBy().isEmpty() && !usage.isUsed();
        // If no source overrides it, the application does not use it because its name is protected or has another profile.
        boolean isOverridden = !tried && !wins && winner.source() != null;
        return new EffectivePage.Stored(PropertyViews.current(property, names),
                EffectViews.usage(usage, usageAnalyzer.isOfInactiveProfile(name)).withShadow(null),
                wins && rejectedBy.isEmpty() && !isIgnored, names.isProtected(name), rejectedBy, tried,
                isOverridden ? deployedViews.shadow(winner, environment) : null,
                isOverridden ? null : deployedViews.withoutStored(ParsedName.of(name).withoutProfile(), environment));
    }

    private static List<FailedPlace> placesThatReject(String name, List<RejectedValues> rejections) {
        return rejections.stream().flatMap(it -> Stream.ofNullable(it.among(List.of(name))))
                .map(it -> new FailedPlace(it.place(), it.reason())).toList();
    }
}
