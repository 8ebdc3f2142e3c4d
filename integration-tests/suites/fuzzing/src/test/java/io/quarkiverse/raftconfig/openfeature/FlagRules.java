package io.quarkiverse.raftconfig.openfeature;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.stream.Stream;

import dev.openfeature.sdk.MutableContext;
import dev.openfeature.sdk.Value;
import dev.openfeature.sdk.exceptions.GeneralError;
import io.quarkiverse.raftconfig.it.fuzzing.Parser;
import io.quarkiverse.raftconfig.it.fuzzing.Seeds;
import io.quarkiverse.raftconfig.runtime.schema.InvalidValue;

/** A flag is checked as the store does, and then read as an application does with a stored one. */
public final class FlagRules implements Parser {

    private static final String FLAG = """
            {"state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "off", "metadata": {"team": "TEXT"},
             "targeting": %s, "$evaluators": {"list": [«"tNUMBER",» 1], "text": "«1234»", "path": {"var": [«1,» 1]}}}""";

    private final MutableContext context = new MutableContext("ann").add("version", "1.2.3").add("age", 42).add("groups",
            List.of(new Value("a"), new Value(1.5)));

    private final boolean evaluates;

    /** @param evaluates whether the rule is evaluated too */
    public FlagRules(boolean evaluates) {
        this.evaluates = evaluates;
    }

    @Override
    public void read(byte[] input) {
        String text = new String(input, UTF_8);
        try {
            new FlagConverter().convert(text);
        } catch (InvalidValue rejected) {
            // An earlier version may have stored it.
        }
        try {
            Flag.Targeting targeting = FlagConverter.read(text, mistake -> {
            }).targeting();
            if (evaluates && targeting != null) {
                targeting.variant("flag", "ann", context);
            }
        } catch (InvalidValue | GeneralError rejected) {
            // The caller gets its default value.
        }
    }

    @Override
    public List<byte[]> seeds(String text, int count) {
        Stream<String> rules = """
                {"if": [{"in": [{"var": "targetingKey"}, [«"uNUMBER",» "TEXT"]]}, "on", "off"]}
                {"fractional": [{"cat": [{"var": "$flagd.flagKey"}, "TEXT"]}, «["on", 1],» ["off", {"+": [1, 2]}]]}
                {"if": [{"sem_ver": [{"var": "version"}, ">=", "1.0.0-TEXT"]}, "on", {"ends_with": ["TEXT", "a"]}, "off"]}
                {"if": [{"or": [«{"in": [{"var": "a"}, {"$ref": "list"}]},» false]}, "on"]}
                {"if": [{"or": [«{"<": [{"+": 1}, {"$ref": "text"}]},» {"missing_some": [1, ["a", "b"]]}]}, "on"]}
                {"if": [{"in": [{"$ref": "path"}, {"$ref": "list"}]}, "on"]}
                {"if": [{"==": [«{"+": 1},» {"substr": ["TEXT", -1, 0.5]}]}, "on"]}
                {"cat": [«{"$ref": "list"},» {"merge": [{"$ref": "list"}, {"/": [1, 3]}]}]}
                {"map": [{"$ref": "list"}, {"map": [{"$ref": "list"}, {"filter": [{"$ref": "list"}, {"var": ""}]}]}]}
                {"reduce": [{"var": "groups"}, {"merge": [{"var": "accumulator"}, {"var": "current"}]}, []]}
                """.lines().map(it -> FLAG.replace("%s", it));
        return Seeds.of(text, count, Stream.concat(Stream.of("12.5%", "on"), rules).toArray(String[]::new));
    }
}
