package io.quarkiverse.raftconfig.openfeature;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.EvaluationContext;
import dev.openfeature.sdk.FlagEvaluationDetails;
import dev.openfeature.sdk.ImmutableContext;
import dev.openfeature.sdk.MutableContext;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.Structure;
import dev.openfeature.sdk.Value;
import dev.openfeature.sdk.multiprovider.MultiProvider;

class EvaluationTest {
    private final FlagProvider provider = new FlagProvider(() -> null);
    private final OpenFeatureAPI api = OpenFeatureAPI.createIsolated();
    private final Client client = api.getClient();

    @BeforeEach
    void start() {
        api.setProviderAndWait(provider);
    }

    @AfterEach
    void stop() {
        api.shutdown();
    }

    @Test
    void raisingAPercentageDropsNobody() {
        Set<Integer> fifth = usersWith("20%");
        Set<Integer> half = usersWith("50%");

        assertThat(fifth).hasSizeBetween(350, 450);
        assertThat(half).hasSizeBetween(940, 1060).containsAll(fifth);
        assertThat(usersWith("0%")).isEmpty();
        assertThat(usersWith("100%")).hasSize(2000);
    }

    @ParameterizedTest
    @CsvSource({ "20%, 20, 80", "0.5%, 1, 199" })
    void aPercentageHasTheSameUsersAsFractional(String percentage, int on, int off) {
        assertThat(usersWith(percentage)).isNotEmpty()
                .isEqualTo(usersWith(withRule("{\"fractional\":[[\"on\"," + on + "],[\"off\"," + off + "]]}")));
    }

    @Test
    void theHashIsMurmur3WithoutASign() {
        assertThat(FlagdOperators.bucket("test", 1 << 16)).isEqualTo(0xba6b);
    }

    @ParameterizedTest
    @CsvSource({ "true, true", "false, false", "99.99%, false", "100%, true" })
    void withoutAKeyOnlyAFlagForEverybodyIsOn(String text, boolean expected) {
        write(text);

        assertThat(client.getBooleanValue("flag", !expected)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"==":[{"var":"targetingKey"},"ann"]} | true
            {"in":[{"var":"tenant.name"},["acme","globex"]]} | true
            {"in":[7,{"var":"groups"}]} | true
            {"===":[{"cat":[{"var":"$flagd.flagKey"},{"var":"missing"},{"var":"id"}]},"flag12345678901"]} | true
            {"<":[99,{"var":"since"},{"var":"$flagd.timestamp"}]} | true
            {"starts_with":[{"var":"tenant.name"},"ac"]} | true
            {"ends_with":[{"var":"tenant.name"},"ac"]} | false
            {"sem_ver":["v1.10",">","1.9.3"]} | true
            {"sem_ver":["1.10.0","~","1.9.3"]} | false
            {"sem_ver":[{"var":"long"},">","0"]} | false
            """)
    void aRuleSeesTheContext(String condition, boolean expected) {
        write(withRule("{\"if\":[{\"$ref\":\"a\"},\"on\"]},\"$evaluators\":{\"a\":" + condition + "}"));
        EvaluationContext context = new ImmutableContext("ann", Structure.mapToStructure(Map.of("id", 12_345_678_901L,
                "tenant", Map.of("name", "acme"), "groups", List.of(7), "since", Instant.ofEpochSecond(100),
                "long", "1.0.0-a" + ".a".repeat(10_000))).asMap());

        assertThat(client.getBooleanValue("flag", !expected, context)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"or":[{"and":[{"==":[{"var":"tenant"},"acme"]},"on"]},"off"]} | on
            {"or":[{"and":[{"==":[{"var":"tenant"},"globex"]},"on"]},"off"]} | off
            {"or":[{"if":[{"var":"beta"},"off",false]},0,"",[],"on"]} | on
            {"and":["any text","on"]} | on
            {"fractional":[["on",2147483647],["off",0]]} | on
            {"fractional":[["on",{"var":"id"}],["off",0]]} | on
            {"fractional":[["on",{"var":"nan"}],["on",{"var":"tenant"}]]} | off
            {"fractional":[{"var":"tenant"},["on"]]} | on
            {"fractional":[{"var":"id"},["on"]]} | off
            {"fractional":[{"cat":{"var":"id"}},["on"]]} | on
            {"fractional":[{"var":"missing"},["on"]]} | off
            {"fractional":[{"var":"list"},["off"]]} | off
            {"if":[{"sem_ver":[{"var":"version"},"<","1"]},"on"]} | off
            {"if":[{"sem_ver":[{"var":"list"},">","1"]},"on"]} | off
            {"if":[{"in":[{"var":"missing"},["acme"]]},"on"]} | off
            {"if":[{"in":["acme",{"var":"missing"}]},"on"]} | off
            {"if":[{">":[{"var":"tenant"},1]},"on"]} | off
            {"if":[{"var":"tenant.name"},"on"]} | off
            """)
    void anUnusualRuleOrAttributeStillGivesAVariant(String rule, String variant) {
        write(withRule(rule));
        EvaluationContext context = new MutableContext("ann").add("tenant", "acme").add("id", 7).add("nan", Double.NaN)
                .add("list", List.of(new Value("on"), new Value(1_000_000))).add("version", "99999999999999999999.0.0");

        FlagEvaluationDetails<Boolean> details = client.getBooleanDetails("flag", false, context);

        assertThat(details.getVariant()).as("%s gives %s", rule, details).isEqualTo(variant);
    }

    @Test
    void aStoredFlagWithADuplicateKeyUsesTheLastOne() {
        provider.update(Map.of("flag", withRule("{\"or\":\"off\",\"or\":\"on\"}")));

        assertThat(client.getBooleanValue("flag", false)).isTrue();
    }

    @Test
    void aNumberIsNeverCutToFitTheType() {
        write(withValue("9007199254740993"));

        assertThat(client.getLongValue("flag", 0L)).isEqualTo(9_007_199_254_740_993L);
        assertThat(client.getIntegerDetails("flag", 0).getErrorCode()).isEqualTo(ErrorCode.TYPE_MISMATCH);
    }

    @ParameterizedTest
    @CsvSource({ "10.0, 10", "1e3, 1000", "10.5,", "1e300," })
    void aWholeNumberIsAnIntegerHoweverItIsWritten(String number, @Nullable Integer expected) {
        write(withValue(number));

        assertThat(client.getIntegerValue("flag", -1)).isEqualTo(expected == null ? -1 : expected);
        assertThat(client.getLongValue("flag", -1L)).isEqualTo(expected == null ? -1 : expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = { "FALSE | false", "True | true", "off | false", "Yes | true", "20 % | 20%",
            "20\u00a0% | 20%",
            "0,5% | 0.5%", ".5% | 0.5%", "100.00 % | true" })
    void aValueCanBeTypedInSeveralWays(String typed, String usual) {
        assertThat(usersWith(typed)).isEqualTo(usersWith(usual));
    }

    @ParameterizedTest
    @ValueSource(strings = { "{\"cat\":[%1$s,%1$s]}", "{\"merge\":[%1$s,%1$s]}", "[%1$s,%1$s]", "[%s]", "{\"var\":\"\"}" })
    void aValueThatKeepsGrowingFailsTheEvaluation(String step) {
        write(withRule("{\"if\":[{\"reduce\":[[0" + ",0".repeat(60) + "]," + step.formatted("{\"var\":\"accumulator\"}")
                + ",\"a\"]},\"on\"]}"));

        assertThat(client.getBooleanDetails("flag", false).getErrorCode()).isEqualTo(ErrorCode.GENERAL);
    }

    @ParameterizedTest
    @ValueSource(strings = { "none", "map", "filter" })
    void nestedLoopsFailTheEvaluationBeforeTheyHoldUpTheApplication(String loop) {
        String begin = "{\"" + loop + "\":[[0" + ",0".repeat(99) + "],{\"!\":";
        write(withRule("{\"if\":[" + begin.repeat(8) + "true" + "}]}".repeat(8) + ",\"on\"]}"));

        assertThat(client.getBooleanDetails("flag", false).getErrorMessage()).contains("more than 2000000 steps");
    }

    @Test
    void aHundredGroupsCanBeLookedUpInAThousandTenants() {
        String tenants = IntStream.range(0, 1_000).mapToObj(i -> "\"" + new UUID(0, i) + "\"").collect(Collectors.joining(","));
        write(withRule("{\"if\":[{\"some\":[{\"var\":\"groups\"},{\"in\":[{\"var\":\"\"},[" + tenants + "]]}]},\"on\"]}"));
        List<Value> groups = IntStream.range(0, 100).mapToObj(i -> new Value(new UUID(99 - i, 0).toString())).toList();

        assertThat(client.getBooleanValue("flag", false, new MutableContext().add("groups", groups))).isTrue();
    }

    @Test
    void aFlagCanHaveNotes() {
        write(withRule("{},\"description\":\"For the new shop\",\"tags\":[\"shop\"]"));

        assertThat(client.getBooleanDetails("flag", true).getVariant()).isEqualTo("off");
    }

    @Test
    void aMultiProviderGetsChangesAfterItHasReplacedThisProvider() {
        api.setProviderAndWait(new MultiProvider(List.of(provider)));
        // The SDK does this too, on another thread.
        provider.shutdown();

        write("true");

        assertThat(client.getBooleanValue("flag", false)).isTrue();
    }

    @Test
    void aCallerGetsItsOwnCopyOfAValue() {
        write(withValue("[1]"));

        client.getObjectValue("flag", new Value()).asList().clear();

        assertThat(client.getObjectValue("flag", new Value()).asList()).containsExactly(new Value(1));
    }

    @ParameterizedTest
    @CsvSource({ "missing, FLAG_NOT_FOUND", "malformed, PARSE_ERROR", "misspelled, GENERAL", "disabled," })
    void aFlagWithoutAnAnswerGivesTheDefaultOfTheCallerAndAffectsNoOther(String key, @Nullable ErrorCode error) {
        provider.update(Map.of("good", "true", "malformed", "120%", "misspelled", withRule("{\"if\":[true,\"of\"]}"),
                "disabled", withValue("false").replace("ENABLED", "DISABLED")));

        FlagEvaluationDetails<Boolean> details = client.getBooleanDetails(key, true);

        assertThat(details.getValue()).isTrue();
        assertThat(details.getErrorCode()).isEqualTo(error);
        assertThat(client.getBooleanValue("good", false)).isTrue();
    }

    @Test
    void theFlagOfThePageIsOnForOneTenantAndAFifthOfTheOthers() throws IOException {
        String page = Files.readString(Path.of("../../docs/how-to/flags.md"));
        String flag = page.substring(page.indexOf("\n{\n"), page.lastIndexOf("\n}\n") + 2);

        assertThat(usersWith("20%")).isEqualTo(usersWith(flag));
        assertThat(client.getBooleanValue("flag", false, new MutableContext().add("tenant", "acme"))).isTrue();
    }

    static String withRule(String rule) {
        return """
                {"state":"ENABLED","variants":{"on":true,"off":false},"defaultVariant":"off","targeting":""" + rule + "}";
    }

    private static String withValue(String value) {
        return """
                {"state":"ENABLED","defaultVariant":"only","variants":{"only":""" + value + "}}";
    }

    private void write(String text) {
        assertThat(new FlagConverter().convert(text)).isNotNull();
        provider.update(Map.of("flag", text));
    }

    private Set<Integer> usersWith(String text) {
        write(text);
        return IntStream.range(0, 2000).filter(i -> client.getBooleanValue("flag", false, new ImmutableContext("user-" + i)))
                .boxed().collect(Collectors.toSet());
    }
}
