package io.quarkiverse.raftconfig.openfeature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.runtime.schema.InvalidValue;

class InvalidFlagsTest {
    private final FlagConverter converter = new FlagConverter();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            hidden | expected true, false, a percentage
            20 | expected true, false, a percentage
            120% | from 0% to 100%
            100.01% | from 0% to 100%
            -1% | from 0% to 100%
            0.001% | at most two decimals
            {"hidden": | malformed at line 1 column 11
            {state:"ENABLED"} | malformed
            {} hidden | malformed
            {"hidden":{},"hidden":2} | duplicate key at line 1 column 22
            {"state":"ENABLED","variants":{"hidden":1,"hidden":2}} | duplicate key
            {"state":"ENABLED","variants":{"a":NaN}} | malformed
            {"state":"ENABLED","variants":{"a":1},"targeting":"a"} | targeting must be an object
            1e1% | expected true, false, a percentage
            1,000% | at most two decimals
            {"hidden":1} | unknown or misspelled field
            {"state":"ENABLED","variants":{"a":1},"defaultvariant":"a"} | unknown or misspelled field
            {"state":"ENABLED","variants":{"a":1},"default":"a"} | unknown or misspelled field
            {"state":"ENABLED","variants":{"a":1},"rules":{"if":[]}} | unknown or misspelled field
            {"state":"hidden"} | state must be
            {"state":"ENABLED"} | no variants
            {"state":"ENABLED","variants":[1]} | variants must be an object
            {"state":"ENABLED","variants":{"a":null}} | must not be null
            {"state":"ENABLED","variants":{"a":true,"b":"false"}} | same type
            {"state":"ENABLED","variants":{"a":1},"defaultVariant":"hidden"} | defaultVariant is not
            {"state":"ENABLED","variants":{"1":1},"defaultVariant":1} | defaultVariant is not
            {"state":"ENABLED","variants":{"a":1},"metadata":{"hidden":[]}} | metadata can only
            """)
    void aWrongFlagIsRejectedWithItsReasonButWithoutItsText(String text, String reason) {
        assertRejected(text, reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"if":[true,"hidden","off"]} | targeting.if[1] is not one of the variants
            {"if":[true,"on",false,"off","hidden"]} | targeting.if[4] is not one of the variants
            {"if":[true,{"fractional":[["on",1],["hidden",1]]}]} | targeting.if[1].fractional[1][0] is not one of
            {"or":[{"var":"a"},"hidden"]} | targeting.or[1] is not one of
            {"var":["a","hidden"]} | targeting.var[1] is not one of
            {"if":[{"$ref":"a"},{"$ref":"a"}]},"$evaluators":{"a":"hidden"} | targeting.if[1].$ref is not one of
            {"==":[1,1]} | targeting.== returns true or false
            {"if":[{"hidden":1},"on"]} | targeting.if[0] has an unknown operator
            {"log":"on"} | unknown operator
            {"fractionalEvaluation":["email",["on",1]]} | Use fractional
            {"if":[{},"on"]} | exactly one operator
            {"if":[{"in":["a","b","c"]},"on"]} | targeting.if[0].in has a wrong number of arguments
            {"if":[{"sem_ver":["1","==","1"]},"on"]} | sem_ver[1] must be one of
            {"if":[{"sem_ver":["1","=","hidden"]},"on"]} | sem_ver[2] is not a semantic version
            {"fractional":["on",20]} | fractional[1] must be [variant, weight]
            {"fractional":[[]]} | fractional[0] must be [variant, weight]
            {"fractional":[["on",0.2]]} | must be a whole number
            {"fractional":[["on",-1]]} | must be a whole number
            {"fractional":[["on",0],["off",0]]} | targeting.fractional must have weights whose sum is from 1 to 2147483647
            {"fractional":["hidden",["on",2147483647],["off"]]} | weights whose sum
            {"fractional":[["on",2147483647],["off",1],["off",{"var":"a"}]]} | weights whose sum
            {"fractional":[7,["on",1]]} | fractional[0] is the seed, and must be text
            {"fractional":[null,["on",1]]} | fractional[0] is the seed, and must be text
            {"fractional":[]} | wrong number of arguments
            {"or":[{"if":[{"var":"beta"},"hidden"]},"off"]} | targeting.or[0].if[1] is not one of
            {"or":[{"and":[{"var":"beta"},"hidden"]},"off"]} | targeting.or[0].and[1] is not one of
            {"or":[{"==":[1,1]},"off"]} | targeting.or[0].== returns true or false
            {"and":[{"==":[{"var":"tenant"},"acme"]},"on"]} | targeting.and[0].== returns true or false
            {"or":[{"$ref":"a"},{"$ref":"a"}]},"$evaluators":{"a":false} | targeting.or[1].$ref is not one of
            {"if":[{"==":[1,2],"==":[1,1]},"on"]} | duplicate key
            {"if":[true,["on"]]} | targeting.if[1] is not one of
            {"if":[{"in":[{"var":"targetingKey"},[101,102]]},"on"]} | targeting.if[0].in has an element that can never match: it compares text with a number
            {"if":[{"in":[{"var":["targetingKey"]},{"$ref":"a"}]},"on"]},"$evaluators":{"a":["x",1]} | put the keys in quotes
            {"if":[{"===":[7,{"cat":{"var":"id"}}]},"on"]} | it compares a number with text
            {"if":[{">":[{"var":"$flagd.timestamp"},"2026-01-01"]},"on"]} | is the number of seconds since 1970
            {"if":[{"<":[1,{"var":"$flagd.timestamp"},1767225600000]},"on"]} | not a date or milliseconds
            {"if":[{"==":[{"+":[1,{"var":"a"}]},"hidden"]},"on"]} | text that is not a number
            {"if":[{"starts_with":[{"var":"zip"},10]},"on"]} | it needs two texts
            {"if":[{"in":[{"var":"a"},7]},"on"]} | must be a list or text
            {"if":[{"var":"$flagd.hidden"},"on"]} | targeting.if[0].var never has a value
            {"if":[{"some":[{"var":"a"},{"var":"$flagd.timestamp"}]},"on"]} | not for the elements of a list
            {"if":[{">":[3,{"var":"a"},1]},"on"]} | wrong number of arguments
            {"$ref":null} | not in the $evaluators
            {"$ref":"hidden"} | not in the $evaluators
            {"$ref":"a"},"$evaluators":{"a":{"$ref":"a"}} | is in an evaluator
            """)
    void aWrongRuleIsRejectedWithItsPlace(String rule, String reason) {
        assertRejected(EvaluationTest.withRule(rule), reason);
    }

    @Test
    void aFlagHasAtMost32Levels() {
        assertThat(converter.convert(withLevels(32))).isNotNull();
        assertRejected(withLevels(33), "more than 32 levels");
        assertRejected(withLevels(100_000), "more than 32 levels");
    }

    private static String withLevels(int levels) {
        return EvaluationTest.withRule("{\"or\":".repeat(levels - 1) + "\"on\"" + "}".repeat(levels - 1));
    }

    private void assertRejected(String text, String reason) {
        assertThatThrownBy(() -> converter.convert(text)).isInstanceOf(InvalidValue.class).hasMessageContaining(reason)
                .hasMessageNotContaining("hidden");
    }
}
