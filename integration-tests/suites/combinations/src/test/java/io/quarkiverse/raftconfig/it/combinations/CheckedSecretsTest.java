package io.quarkiverse.raftconfig.it.combinations;

import static io.quarkiverse.raftconfig.it.combinations.Exchange.put;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;

/** An application checks the secrets that it may read. The application {@code orders} declares a number. */
class CheckedSecretsTest {
    private static final String NO_NUMBER = "canary";

    private final Installation installation = new Installation(Safeguard.DIRECT);
    private final StringBuilder sentToHolder = new StringBuilder();

    @ParameterizedTest
    @ValueSource(strings = { "key", "token", "token of an owner" })
    void anOwnSecretOfTheWrongTypeIsRejectedWithoutItsValue(String credentials) {
        // given
        switch (credentials) {
            case "key" -> installation.startOrders();
            case "token" -> installation.startOrdersWithItsToken(this::record);
            default -> installation.startOrdersWithTokenOfOwner(this::record);
        }

        // when
        Answer wrong = send(put("%orders.shop.limit", NO_NUMBER));
        Answer right = send(put("%orders.shop.limit", 7));

        // then
        assertThat(wrong.toString()).contains("422", "wrong-type", "orders").doesNotContain(NO_NUMBER);
        assertThat(right.toString()).contains("201", "masked").doesNotContain("partlyChecked");
        assertThat(sentToHolder).doesNotContain(NO_NUMBER);
    }

    @Test
    void aTokenThatCoversSharedSecretsChecksThem() {
        installation.startOrdersWithItsToken(this::record);

        assertThat(send(put("shop.limit", NO_NUMBER)).toString()).contains("422", "wrong-type");
    }

    @Test
    void theTokenOfAnOwnerGetsNoSharedSecretInAnyForm() {
        installation.startOrdersWithTokenOfOwner(this::record);

        Answer answer = send(put("shop.limit", NO_NUMBER).query("dryRun", true).query("unreadable", "accept"));

        assertThat(answer.toString()).contains("200", "partlyChecked");
        assertThat(sentToHolder).contains("shop.limit").doesNotContain(NO_NUMBER, "encrypted");
    }

    private void record(byte[] bytes) {
        sentToHolder.append(new String(bytes, StandardCharsets.ISO_8859_1));
    }

    private Answer send(Exchange write) {
        return installation.send(installation.member(), write.query("secret", true));
    }
}
