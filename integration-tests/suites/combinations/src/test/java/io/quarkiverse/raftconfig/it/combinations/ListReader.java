package io.quarkiverse.raftconfig.it.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.smallrye.config.SmallRyeConfig;

/** The follower {@code orders} with a list and two maps. The members declare none of them, as in a ready-made store. */
record ListReader(Installation installation, WiredNode node) {
    static final String LIST = "shop.countries";
    /** It is injected. */
    static final String MAP = "shop.fees";
    /** It belongs to a mapping. */
    static final String MAPPED = "shop.prices";

    static ListReader start(Installation installation) {
        ValueType text = ValueType.of(String.class);
        ValueType map = ValueType.of(Map.class.getName(), text, text);
        return new ListReader(installation,
                installation.startOrders(declared(LIST, ValueType.of(List.class.getName(), text), false),
                        declared(LIST + "[*]", text, false), declared(MAP, map, false), declared(MAP + ".*", text, false),
                        declared(MAPPED, map, true), declared(MAPPED + ".*", text, true)));
    }

    static PropertyDeclaration declared(String name, ValueType type, boolean isMapped) {
        return new PropertyDeclaration(name, type, true, true, "orders", "field", isMapped, null, List.of());
    }

    List<String> list() {
        return config().getOptionalValues(LIST, String.class).orElse(List.of());
    }

    Map<String, String> map() {
        return config().getOptionalValues(MAP, String.class, String.class).orElse(Map.of());
    }

    private SmallRyeConfig config() {
        installation.time().passMillis(300);
        assertThat(node.node().state().revision()).isEqualTo(installation.revision());
        return node.config().unwrap(SmallRyeConfig.class);
    }

    /** Stores {@code name=value} and nothing else, as a member of an earlier version does. Returns the revision. */
    long storeAsIs(String... assignments) {
        List<Change> changes = new ArrayList<>();
        Stream.of(assignments).forEach(it -> changes.add(new Change(nameIn(it), valueIn(it), Expectation.none())));
        installation.get(installation.leader().node()
                .propose(new Transaction("ann", null, "as is " + installation.revision(), changes), 5_000));
        return installation.revision();
    }

    /** @param assignments {@code name=value}, or only a name to remove it */
    static Exchange patch(String... assignments) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        Stream.of(assignments).forEach(it -> body.put(nameIn(it), valueIn(it)));
        return new Exchange("PATCH", "properties").header("If-Match", "*").body("application/merge-patch+json",
                body.toString());
    }

    static Exchange importing(String... lines) {
        return new Exchange("POST", "import").header("If-Match", "*").body("text/plain", String.join("\n", lines));
    }

    static Exchange replacing(String prefix, String... lines) {
        return importing(lines).query("mode", "replace").query("prefix", prefix);
    }

    static Exchange undo(long revision) {
        return new Exchange("POST", "undos").body("application/json", "{\"revision\": " + revision + "}");
    }

    static Exchange rollback(long revision, String prefix) {
        return new Exchange("POST", "rollbacks").header("If-Match", "*").body("application/json",
                "{\"toRevision\": " + revision + ", \"prefix\": \"" + prefix + "\"}");
    }

    private static String nameIn(String assignment) {
        return assignment.split("=", 2)[0];
    }

    private static @Nullable String valueIn(String assignment) {
        return assignment.contains("=") ? assignment.split("=", 2)[1] : null;
    }
}
