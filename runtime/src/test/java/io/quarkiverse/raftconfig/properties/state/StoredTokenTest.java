package io.quarkiverse.raftconfig.properties.state;

import static io.quarkiverse.raftconfig.properties.state.TestStore.second;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;

/** How the token of an application is stored, and which names its scope covers. */
class StoredTokenTest {
    private static final String ID = "3fa9c1d2e07b55aa";
    private static final String KEY = ID + "0".repeat(48);
    private static final TokenScope ORDERS = new TokenScope("orders", List.of("prod", "eu"), "issuer", true);
    private static final TokenScope OWN_SECRETS = new TokenScope("orders", List.of("orders", "prod"), "issuer", false);

    private final TestStore store = new TestStore();

    @Test
    void aTokenIsStoredUnderItsIdAndApplication() {
        Change granting = StoredToken.granting(KEY, ORDERS);

        assertThat(granting.name()).isEqualTo("%token+" + ID + ".orders");
        assertThat(granting.value()).isEqualTo(KEY + " orders eu,prod issuer");
        assertThat(StoredToken.KIND.describeChange(granting.name(), true)).isEqualTo("withdraw the token " + ID);
    }

    @Test
    void aTokenIsFoundOnlyByItsWholeKey() {
        store.write(StoredToken.granting(KEY, ORDERS));

        assertThat(StoredToken.find(store.published(), KEY))
                .isEqualTo(new StoredToken(KEY, ORDERS, 1, "ann", second(1), "why"));
        assertThat(StoredToken.find(store.published(), ID + "1".repeat(48))).isNull();
    }

    @Test
    void theOldestTokenIsListedFirst() {
        store.write(StoredToken.granting(KEY, ORDERS));
        store.write(StoredToken.granting("0".repeat(64), OWN_SECRETS));

        assertThat(store.visible().tokens()).extracting(StoredToken::id).containsExactly(ID, "0".repeat(16));
    }

    @Test
    void aWithdrawnTokenIsGoneButTheHistoryShowsThatThereWasOne() {
        // given a token
        assertThat(StoredToken.KIND.wasIn(store.published())).isFalse();
        store.write(StoredToken.granting(KEY, ORDERS));
        StoredToken token = store.visible().tokens().getFirst();
        assertThat(token.isIn(store.published())).isTrue();

        // when it is withdrawn
        store.write(token.withdrawal());

        // then only the history has it
        assertThat(token.isIn(store.published())).isFalse();
        assertThat(StoredToken.KIND.wasIn(store.published())).isTrue();
    }

    @ParameterizedTest
    @CsvSource({ "3fa9c1d2e07b55aa, true", "3fa9c1d2e07b55a, false", "orders-and-others, false" })
    void anIdHasSixteenHexadecimalDigits(String text, boolean isId) {
        assertThat(StoredToken.isId(text)).isEqualTo(isId);
    }

    @Test
    void aScopeIsReadFromItsText() {
        assertThat(OWN_SECRETS.text()).isEqualTo("orders orders,prod issuer own-secrets");
        assertThat(TokenScope.parse(OWN_SECRETS.text())).isEqualTo(OWN_SECRETS);
        assertThat(TokenScope.parse(ORDERS.text())).isEqualTo(ORDERS);
    }

    @ParameterizedTest
    @ValueSource(strings = { "orders prod", "orders prod issuer all-secrets", "orders prod issuer own-secrets more" })
    void anotherTextIsNotAScope(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> TokenScope.parse(text));
    }

    @ParameterizedTest
    @CsvSource({ "orders, true", "at-home, true", "prod, false", "a.b, false", "at-20261227T000000Z, false",
            "proposal-0123456789abcdef, false" })
    void anApplicationCannotBeNamedLikeAStandardProfileAPlanOrAProposal(String name, boolean isPossible) {
        assertThat(TokenScope.isPossibleApplication(name)).isEqualTo(isPossible);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fee                                    | true  | false
            %prod.fee                              | true  | false
            %orders.fee                            | true  | true
            %at+20261227T000000Z--orders.fee       | true  | true
            %billing.fee                           | false | false
            %at+20261227T000000Z--billing.fee      | false | false
            %proposal-0123456789abcdef--orders.fee | false | false
            %token+3fa9c1d2e07b55aa.orders         | false | false
            """)
    void aHolderGetsSharedAndOwnPropertiesAndOwnsOnlyTheLatter(String stored, boolean covers, boolean owns) {
        assertThat(ORDERS.covers(stored)).isEqualTo(covers);
        assertThat(ORDERS.owns(stored)).isEqualTo(owns);
    }

    @Test
    void theNameOfTheApplicationIsNotASharedProfile() {
        assertThat(List.of("orders", "prod", "billing")).filteredOn(OWN_SECRETS::sharesProfile).containsExactly("prod");
    }

    @Test
    void aScopeCanExcludeSharedSecrets() {
        assertThat(OWN_SECRETS.excludesSecret("pin")).isTrue();
        assertThat(OWN_SECRETS.excludesSecret("%orders.pin")).isFalse();
        assertThat(ORDERS.excludesSecret("pin")).isFalse();
    }

    @Test
    void anIdempotencyKeyBelongsToOneApplicationAndKeepsItsCaller() {
        String key = ORDERS.keyOf(StampedCommand.keyOf("ann", "key-1"));

        assertThat(StampedCommand.ownerOf(key)).isEqualTo("ann");
        assertThat(ORDERS.ownsKey(key)).isTrue();
        assertThat(new TokenScope("order", List.of("prod"), "issuer", true).ownsKey(key)).isFalse();
    }
}
