package io.quarkiverse.raftconfig.writes.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.writes.kinds.ChangeWrite;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;

/** Names that are too long or too short for the code that looks into them. */
class LongNamesTest {

    @ParameterizedTest
    @EnumSource(names = { "JAVA", "HTTP" })
    void aNameThatIsTooLongIsRejectedBeforeAnyRuleGetsIt(Write.Origin origin) {
        // given lists of names, with which each beginning of a name is compared
        NameRules names = new NameRules(null, NameRules.SECRET, List.of("shop.*"), List.of("payments.*"));
        ConfigClient client = new ConfigClient(new InMemoryNode(), TestRules.of(WriteLimits.DEFAULTS, names), AnyThread.alone(),
                0);

        // when a write has a name whose beginnings would fill any heap
        Change change = new Change("a" + "[0]".repeat(400_000), "1", Expectation.none());
        Write write = Write.of(origin, ChangeWrite.KIND, new Transaction("ann", null, null, List.of(change)),
                Duration.ofMinutes(1));

        // then
        assertThatThrownBy(() -> TestWrites.send(client, write).await().indefinitely()).isInstanceOf(Refused.class)
                .hasMessageContaining("at most 255 bytes");
    }

    @ParameterizedTest
    @ValueSource(strings = { "%webhook+", "%webhook+a", "%token+", "%token+a" })
    void aShortNameThatBeginsLikeAnInternalOneIsRejected(String name) {
        ConfigClient client = new ConfigClient(new InMemoryNode(), TestRules.of(WriteLimits.DEFAULTS, NameRules.DEFAULTS),
                AnyThread.alone(), 0);
        Write write = Write.of(Write.Origin.JAVA, ChangeWrite.KIND,
                new Transaction("ann", null, null, List.of(new Change(name, "1", Expectation.none()))), Duration.ofMinutes(1));

        assertThatThrownBy(() -> TestWrites.send(client, write).await().indefinitely()).isInstanceOf(Refused.class);
    }
}
