package io.quarkiverse.raftconfig.rest.spring;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;

import io.quarkiverse.raftconfig.NoLeader;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.ReadOptions;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.secrets.SecretClassifier;
import io.quarkiverse.raftconfig.properties.state.ClientVisibleState;
import io.quarkiverse.raftconfig.properties.state.ConfigTable;
import io.quarkiverse.raftconfig.rest.access.Caller;
import io.quarkiverse.raftconfig.rest.access.PropertySelection;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.MediaTypes;
import io.quarkiverse.raftconfig.rest.http.MemoryEstimates;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.runtime.source.OverrideResolver;
import io.quarkiverse.raftconfig.writes.client.ConfigClient;
import io.quarkiverse.raftconfig.writes.client.ResultDelivery;
import io.smallrye.mutiny.Uni;

/** Reads properties for applications with a client of Spring Cloud Config. */
public final class SpringReads {
    /** What only Spring accepts. */
    private static final MediaType SPRING = new MediaType("application", "vnd.spring-cloud.config-server.v2+json");
    /** What Spring sends in place of a slash in a label. */
    private static final String SLASH = "(_)";
    /** Spring's own server also has files, at <code>{label}/{application}-{profile}.yml</code>. */
    private static final Pattern FILE = Pattern.compile(".*\\.(ya?ml|properties|json)");
    /** Each label is searched for each profile. */
    private static final int LABELS_MAX = 20;
    /** In the header {@code Prefer}. The application decides, because only it knows how it reads its values. */
    private static final String ALLOW_EXPRESSIONS = "expressions=allow";

    /** Clients can't send parameters, so each way to answer has an address. */
    public enum Address {
        /** Answers whenever this node has any values. */
        LENIENT,
        /** Fails if a label has no properties. */
        STRICT,
        /** Also fails unless a majority confirms that the values are current. */
        CURRENT
    }

    private final ConfigClient client;
    private final NameRules names;
    private final OverrideResolver overrideResolver;
    private final ReadOptions confirmed;

    public SpringReads(ConfigClient client, OverrideResolver overrideResolver) {
        this.client = client;
        this.names = client.validator().names();
        this.overrideResolver = overrideResolver;
        this.confirmed = ReadOptions.LINEARIZABLE.withTimeout(Duration.ofMillis(client.limits().springReadMillis()));
    }

    public Uni<ResponseBuilder> read(ApiCall call, Address address, String application, String profiles, String label) {
        if (label.isEmpty() && FILE.matcher(profiles).matches()) {
            throw Problem.notFound("This API has no files at this path. To get a file, use GET /export?prefix=...");
        }
        PropertySources sources = PropertySources.of(application, profiles, label.replace(SLASH, "/"));
        if (sources.labels().size() > LABELS_MAX) {
            throw Problem.invalid("label", "must have at most " + LABELS_MAX + " prefixes");
        }
        sources.prefixes().forEach(prefix -> call.checks().shortName("label", prefix));
        List<PropertySelection> selections = sources.prefixes().stream().map(Caller.of(call)::select).toList();
        MediaType type = MediaTypes.accepted(call.headers(), MediaTypes.JSON, SPRING);
        if (sources.labels().stream().anyMatch(it -> it.startsWith("%"))) {
            call.checks().addViolation("label", "must be the beginning of a name without its profile");
        }
        call.throwIfInvalid();
        // A team must not learn which labels other applications have.
        Predicate<String> isVisible = selections.stream().anyMatch(PropertySelection::isFiltered) ? Caller.of(call)::mayRead
                : name -> true;
        ClientDialect dialect = type.equals(SPRING) ? ClientDialect.SPRING : ClientDialect.QUARKUS;
        Uni<ClientVisibleState> read = address == Address.CURRENT ? client.read(confirmed) : newest();
        return read.plug(ResultDelivery.on(call.memory().workers())).map(state -> {
            List<String> unknown = address == Address.LENIENT ? List.of() : sources.unknownLabels(state.table(), isVisible);
            if (!unknown.isEmpty()) {
                throw Problem.notFound("There are no properties below \"" + PropertyName.shortened(unknown, it -> it)
                        + "\". A label is the beginning of names, such as orders., and not a branch");
            }
            call.memory().add(
                    MemoryEstimates.ofShown(sources.prefixes().stream().flatMap(prefix -> state.table().after(prefix, null))
                            .filter(it -> isVisible.test(it.name()))));
            ConfigTable shown = shown(state.table(), sources.prefixes(), isVisible);
            if (dialect == ClientDialect.SPRING && !call.preferences().contains(ALLOW_EXPRESSIONS)) {
                rejectExpressions(sources.namesWith("#{", shown));
            }
            return Response.ok(Json.bytes(sources.view(shown, dialect, address == Address.LENIENT, call.memory()::add)), type);
        });
    }

    /** Spring's {@code @Value} runs an expression, and has no escape that its other ways to read a value would remove. */
    private static void rejectExpressions(List<String> names) {
        if (!names.isEmpty()) {
            throw Problem.conflict("Spring could run the #{...} in " + PropertyName.shortened(names, it -> it)
                    + " as code. Change the value. If the application may get it, set spring.cloud.config.headers.Prefer="
                    + ALLOW_EXPRESSIONS + " there");
        }
    }

    /** Without a leader, the last known values: other applications can start then too, as the replicas can. */
    private Uni<ClientVisibleState> newest() {
        return client.read(confirmed).onFailure(NoLeader.class)
                .recoverWithUni(failure -> client.state().revision() == 0 ? Uni.createFrom().failure(failure)
                        : Uni.createFrom().item(client.state()));
    }

    /** Without secrets, and with one form of each list: clients that get both may choose the former one. */
    private ConfigTable shown(ConfigTable table, List<String> prefixes, Predicate<String> isVisible) {
        NavigableMap<String, Property> shown = new TreeMap<>();
        for (String prefix : prefixes) {
            shown.putAll(table.below(prefix).properties());
            // The prefix may be within a map that was written as one value later.
            ParsedName.of(prefix).beginnings().forEach(name -> table.get(name).ifPresent(it -> shown.put(name, it)));
        }
        shown.keySet().removeIf(isVisible.negate());
        overrideResolver.inFormerForm(shown).forEach(shown::remove);
        Set<String> lists = new HashSet<>();
        shown.keySet().forEach(name -> lists.addAll(ParsedName.of(name).listsAround()));
        shown.values()
                .removeIf(
                        it -> lists.contains(it.name()) || names.isProtected(it.name()) || names.isSettingOfEmbedding(it.name())
                                || SecretClassifier.isStoredSecret(it, names));
        return new ConfigTable(table.revision(), shown);
    }
}
