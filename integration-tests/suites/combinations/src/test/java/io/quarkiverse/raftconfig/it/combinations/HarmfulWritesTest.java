package io.quarkiverse.raftconfig.it.combinations;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Set;

import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.it.combinations.Combination.Safeguard;
import io.quarkiverse.raftconfig.runtime.boot.WiredNode;
import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;

/** Writes that would harm an application in less obvious ways are rejected too, and going back stays possible. */
class HarmfulWritesTest {
    private static final PropertyDeclaration EVEN = new PropertyDeclaration("even", ValueType.of(String.class), false, true,
            Numbers.class.getName(), "even", false, null, List.of("@Even"));

    private final Installation installation = new Installation(Safeguard.DIRECT);
    private final WiredNode member = installation.leader();

    @Test
    void anInvalidValueIsRejectedHoweverOftenItIsSent() {
        // given an application that has rejected a shared value ten times
        installation.startOrders();
        for (int i = 0; i < 10; i++) {
            assertThat(rejection(member, put("shop.limit", "many"))).doesNotContain("unchecked=accept");
        }

        // then it is still rejected, also through a follower, and now with a way out
        assertThat(rejection(member, put("shop.limit", "many"))).contains("wrong-type", "orders", "unchecked=accept");
        assertThat(rejection(member, put("shop.limit", "many").query("unchecked", "reject"))).contains("wrong-type")
                .doesNotContain("too slow");
        assertThat(rejection(installation.startShopFollower(), put("shop.limit", "many"))).contains("orders",
                "Send that request to a member");
        assertThat(installation.revision()).isZero();

        // and the caller can overrule the application
        assertThat(installation.json(member, put("shop.limit", "many").query("unchecked", "accept")).get("unchecked"))
                .hasToString("[\"orders\"]");
    }

    @Test
    void aSecretThatAnImportKeepsConcernsOnlyItsApplication() {
        installation.json(member, put("%orders.db.password", "stored"));

        assertThat(rejection(member, besideSecret("%orders.db.user=b"))).contains("beside-kept-secret");
        assertThat(installation.json(member, besideSecret("%billing.db.user=b")).at("/changes/0/name").asText())
                .isEqualTo("%billing.db.user");
    }

    private static Exchange besideSecret(String line) {
        return new Exchange("POST", "import").header("If-Match", "*").query("secrets", "missing").body("text/plain",
                "%orders.db.password=other\n" + line);
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void anApplicationThatRejectsMuchDoesNotBlockGoingBack(boolean isUndo) {
        // given an earlier value that an application rejects, and ten rejections
        installation.json(member, put("shop.limit", "many"));
        installation.json(member, put("shop.limit", "5"));
        installation.startOrders();
        for (int i = 0; i < 10; i++) {
            rejection(member, put("shop.limit", "many"));
        }

        // then that value can return
        installation.json(member, isUndo ? undo(2) : rollback(1));
        assertThat(installation.revision()).isEqualTo(3);
    }

    @Test
    void aSecretOfABuildWithoutANameIsNotStoredReadable() {
        // given a build without a name of its application, which alone knows that the pin is a Secret
        installation.startWithoutName(
                new PropertyDeclaration("pin", ValueType.of(String.class), true, true, "Till", "pin", false, null, List.of())
                        .with(DeclarationTrait.SECRET));

        // then the pin must be written as a secret
        assertThat(rejection(member, put("pin", "canary"))).contains("must-be-secret").doesNotContain("canary");
        assertThat(installation.json(member, put("pin", "canary").query("secret", true)).toString()).contains("masked");
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void aValueWhoseValidatorThrowsIsOnlyStoredOnRequest(boolean isThroughApplication) {
        // given a validator that throws for a value that is not a number
        WiredNode orders = installation.startOrders(EVEN);
        WiredNode node = isThroughApplication ? orders : member;

        // then such a value is rejected, unless the caller accepts it unchecked
        assertThat(rejection(node, put("%orders.even", "canary"))).contains("constraint-not-checked", "unchecked=accept")
                .doesNotContain("canary");
        installation.json(member, put("%orders.even", "canary").query("unchecked", "accept"));

        // and it can be replaced, and can return
        installation.json(node, put("%orders.even", "2"));
        installation.json(node, undo(2));
        installation.json(node, put("%orders.even", "4"));
        installation.json(member, rollback(1));
        assertThat(member.stored()).containsEntry("%orders.even", "canary");
    }

    @Test
    void whatACallerCanOverruleDoesNotBlockARollbackThroughAFollower() {
        // given approvals, with which a follower sends a rollback as a transaction
        Installation guarded = new Installation(Safeguard.APPROVED);
        WiredNode follower = guarded.startShopFollower();
        guarded.startOrders(EVEN);
        for (String value : List.of("canary", "2", "4")) {
            guarded.json(guarded.leader(), put("%orders.even", value).query("unchecked", "accept"));
        }
        long revision = guarded.revision();

        // then the follower can't write such a value, but can bring it back
        assertThat(guarded.send(follower, put("%orders.even", "other")).status()).isEqualTo(422);
        guarded.json(follower, write("POST", "rollbacks").header("If-Match", "\"" + revision + "\"").body("application/json",
                "{\"toRevision\": " + (revision - 2) + ", \"prefix\": \"%orders.\"}"));
        assertThat(guarded.leader().stored()).containsEntry("%orders.even", "canary");
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void theOnlyValueOfASupplierIsNotRemoved(boolean isThroughApplication) {
        // given a Supplier without a default value
        WiredNode orders = installation.startOrders(injected("rate", false));
        WiredNode node = isThroughApplication ? orders : member;
        installation.json(node, put("%orders.rate", "1"));
        installation.json(node, put("%orders.other", "1"));

        // then its only value stays
        assertThat(rejection(node, delete("%orders.rate"))).contains("required-to-read", "orders#rate");

        // but an undo removes it, also after later changes
        installation.json(member, undo(1));
        assertThat(member.stored()).containsOnlyKeys("%orders.other");

        // and one of two values can be removed
        installation.json(member, put("rate", "2"));
        installation.json(node, put("%orders.rate", "3"));
        installation.json(node, delete("%orders.rate"));
    }

    @Test
    void aValueThatASupplierCanNotReadIsRemoved() {
        installation.json(member, put("%orders.rate", "many"));
        installation.startOrders(injected("rate", false));

        assertThat(installation.json(member, delete("%orders.rate")).get("removed").asBoolean()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = { "%prod.shop.name", "%orders.region" })
    void anEndIsNotCancelledIfTheOtherEndsWouldThenPreventAStart(String name) {
        // given a required value that has moved to another name for an hour
        String shared = name.substring(name.indexOf('.') + 1);
        installation.json(member, put(name, "1"));
        installation.startOrders(injected("region", true));
        installation.json(member, write("PATCH", "properties").query("until", "1h").body("application/merge-patch+json",
                "{\"" + name + "\": null, \"" + shared + "\": \"2\"}"));

        // then the removal can't stay for good while the new value ends
        assertThat(rejection(member, write("DELETE", "plans/" + name))).contains("required-to-start", "afterPlannedEnd");

        // but it can once the new value stays
        installation.json(member, write("DELETE", "plans/" + shared));
        installation.json(member, write("DELETE", "plans/" + name));
    }

    /** @param isRequiredToStart false for a {@code Supplier} */
    private static PropertyDeclaration injected(String name, boolean isRequiredToStart) {
        return new PropertyDeclaration(name, ValueType.of(Integer.class), false, true, "orders", name, false, null, List.of(),
                null, isRequiredToStart, Set.of(DeclarationTrait.INJECTED));
    }

    private String rejection(WiredNode node, Exchange write) {
        Answer answer = installation.send(node, write);
        assertThat(answer.status()).as("%s", answer).isEqualTo(422);
        return answer.toString();
    }

    private static Exchange put(String name, String value) {
        return write("PUT", "properties/" + name).body("text/plain", value);
    }

    private static Exchange delete(String name) {
        return write("DELETE", "properties/" + name);
    }

    private static Exchange undo(long revision) {
        return write("POST", "undos").body("application/json", "{\"revision\": " + revision + "}");
    }

    private static Exchange rollback(long revision) {
        return write("POST", "rollbacks").body("application/json", "{\"toRevision\": " + revision + "}");
    }

    /** The HTTP API measures the timeout in real time, of which a busy machine needs more. */
    private static Exchange write(String method, String path) {
        return new Exchange(method, path).query("timeout", "60s");
    }

    public static final class Numbers {
        @Even
        String even = "0";
    }

    @Retention(RetentionPolicy.RUNTIME)
    @Constraint(validatedBy = EvenValidator.class)
    public @interface Even {
        String message() default "must be even";

        Class<?>[] groups() default {};

        Class<? extends Payload>[] payload() default {};
    }

    public static final class EvenValidator implements ConstraintValidator<Even, String> {
        @Override
        public boolean isValid(String value, ConstraintValidatorContext context) {
            return Integer.parseInt(value) % 2 == 0;
        }
    }
}
