package io.quarkiverse.raftconfig.openfeature;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;

/** The answers of json-logic-js where Java would give others. {@link JsonLogicSuiteTest} asks that library itself. */
class JsonLogicTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"==":[{"var":"beta"},true]} | {"beta":"false"} | false
            {"==":[{"var":"beta"},true]} | {"beta":"0"} | false
            {"==":[{"var":"beta"},true]} | {"beta":"1"} | true
            {"==":[{"var":"id"},101]} | {"id":" 0x65 "} | true
            {"==":[{"var":"absent"},0]} | {} | false
            {">=":[{"var":"signup"},"2026-01-01"]} | {"signup":"2026-06-30"} | true
            {"<":["10",9]} | {} | false
            {"<":["10","9"]} | {} | true
            {"<":[{"var":"absent"},18]} | {} | true
            {"missing":["user","name"]} | {"user":{"a":1},"name":""} | ["name"]
            {"missing":["targetingKey"]} | {"targetingKey":null} | ["targetingKey"]
            {"missing_some":[1,["a","b.0"]]} | {"b":[0]} | []
            {"substr":[{"var":"zip"},0,5]} | {"zip":"1010"} | "1010"
            {"substr":["config",-4,-1]} | {} | "nfi"
            {"cat":[2e23,null,[1,[0.5]],1e-7,true]} | {} | "2e+231,0.51e-7true"
            {"+":["3 apples",1]} | {} | 4
            {"in":[1,["1"]]} | {} | false
            {"all":[[],true]} | {} | false
            {"reduce":[{"var":"a"},{"max":[{"var":"current"},{"var":"accumulator"}]},0]} | {"a":[1,"7",3]} | 7
            {"map":[{"filter":[{"merge":[[0,2],3]},{"var":""}]},{"%":[{"var":""},2]}]} | {} | [0,1]
            {"var":["a.length",0]} | {"a":["x","y"]} | 2
            """)
    void aRuleGivesTheAnswerOfJsonLogic(String rule, String data, String expected) {
        assertThat(answer(JsonParser.parseString(rule), JsonParser.parseString(data)))
                .isEqualTo(value(JsonParser.parseString(expected)));
    }

    /** As a stored flag, which is evaluated in spite of mistakes. */
    static @Nullable Object answer(JsonElement rule, JsonElement data) {
        return new TargetingRuleReader(Set.of(), new JsonObject(), mistake -> {
        }).read(rule).evaluate(value(data), new EvaluationBudget());
    }

    static @Nullable Object value(JsonElement json) {
        return withDoubles(FlagJson.plain(json));
    }

    private static @Nullable Object withDoubles(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<Object, @Nullable Object> members = new HashMap<>();
            map.forEach((name, member) -> members.put(name, withDoubles(member)));
            return members;
        }
        return value instanceof List<?> list ? list.stream().map(JsonLogicTest::withDoubles).collect(Collectors.toList())
                : value instanceof Number number ? (Object) number.doubleValue() : value;
    }
}
