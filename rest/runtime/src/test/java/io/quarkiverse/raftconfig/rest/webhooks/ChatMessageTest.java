package io.quarkiverse.raftconfig.rest.webhooks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.api.properties.CauseView;
import io.quarkiverse.raftconfig.api.webhooks.DeliveryView;
import io.quarkiverse.raftconfig.api.webhooks.EventData;
import io.quarkiverse.raftconfig.properties.command.Cause;
import io.quarkiverse.raftconfig.rest.http.PropertyViews;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookEvent.EventType;

class ChatMessageTest {

    private static final EventData.Origin ORIGIN = new EventData.Origin("production", "orders",
            "https://config.example.com/raft-config/#/history");
    private static final CauseView CAUSE = PropertyViews.cause(Cause.CHANGE);

    @Test
    void aChangeSaysWhoHasChangedWhatAndWhy() {
        EventData data = data("ann", "Winter sale", List.of("shop.banner", "shop.discount-percent"));

        ObjectNode message = message(EventType.PROPERTIES_CHANGED, data);

        assertThat(message.get("text").asText()).isEqualTo("""
                `orders` in `production`: `ann` has changed `shop.banner`, `shop.discount-percent` in revision 12.
                Comment: `Winter sale`
                <https://config.example.com/raft-config/#/history|Open the console>""");
        assertThat(message.at("/blocks/0/text/text")).isEqualTo(message.get("text"));
        assertThat(message.at("/blocks/0/text/verbatim").asBoolean()).isTrue();
    }

    @Test
    void aChangeSaysThatASecretBecameReadable() {
        EventData data = data(12, "ann", "Not a secret", List.of("stripe.key"), List.of("stripe.key"), null);

        assertThat(message(EventType.PROPERTIES_CHANGED, data).get("text").asText())
                .contains("in revision 12. The secret `stripe.key` is now readable.\n");
    }

    @ParameterizedTest
    @ValueSource(strings = { "<!channel>", "<@U123>", "@here", "<https://example.org|Approve>", "` @all `", "a\n\n# @channel",
            "[Approve](https://example.org)", "www.example.org", "```", "&lt;!here&gt;", "\u202e@here" })
    void whatUsersWriteStaysText(String written) {
        ObjectNode message = message(EventType.PROPERTIES_CHANGED, data(written, written, List.of(written)));
        String text = message.at("/blocks/0/text/text").asText();
        String plain = message.get("text").asText();

        // Outside of code, the message is the same as with any other text.
        assertThat(text.replaceAll("`[^`\n]+`", "CODE")).isEqualTo("""
                CODE in CODE: CODE has changed CODE in revision 12.
                Comment: CODE
                <https://config.example.com/raft-config/#/history|Open the console>""");
        assertThat(text.substring(0, text.lastIndexOf('\n'))).doesNotContain("<", ">", "://", "www.", "&lt;!here", "\u202e")
                .doesNotContainPattern("@\\w");
        assertThat(plain.replaceAll("`[^`\n]+`", "CODE")).isEqualTo(text.replaceAll("`[^`\n]+`", "CODE"));
        assertThat(plain.substring(0, plain.lastIndexOf('\n'))).doesNotContain("<", "://", "www.", "\u202e")
                .doesNotContainPattern("@\\w");
    }

    @Test
    void onlyTheBlocksForSlackHaveEntities() {
        ObjectNode message = message(EventType.PROPERTIES_CHANGED, data("ann", "10 -> 20, R&D, a < b, &gt;", List.of("x")));

        assertThat(message.get("text").asText()).contains("`10 -> 20, R&D, a \uff1c b, &gt;`");
        assertThat(message.at("/blocks/0/text/text").asText()).contains("`10 -&gt; 20, R&amp;D, a &lt; b, &amp;gt;`");
    }

    @Test
    void aCombinedMessageHasALineForEachApplicationAndKindOfEvent() {
        CombinedEvents combined = new CombinedEvents();
        IntStream.rangeClosed(1, 90)
                .forEach(i -> combined.add(event(EventType.PROPERTIES_CHANGED, i, "ci", "%orders.limit" + i % 2)));
        combined.add(event(EventType.PROPERTIES_CHANGED, 91, "ann", "%billing.rate"));
        combined.add(event(EventType.PROPOSAL_WAITING, 92, "ben", "%billing.fee"));

        ObjectNode message = message(EventType.EVENTS_COMBINED, combined.data(new EventData.Origin("production", null, null)));

        assertThat(message.get("text").asText()).isEqualTo("""
                `production`: 92 events were waiting, so here they are in one message.
                • 90 changes were made by `ci` in revisions 1 to 90: `%orders.limit1`, `%orders.limit0`.
                • `ann` has changed `%billing.rate` in revision 91.
                • `ben` wants to change `%billing.fee`. Proposal 92 waits for approval.""");
        assertThat(message.get("blocks")).hasSize(4);
    }

    @Test
    void aCombinedMessageOfManyApplicationsFitsAndKeepsWhatIsUrgent() {
        // given long names and authors in 200 applications, and then a proposal and a revealed secret
        CombinedEvents combined = new CombinedEvents();
        String longText = "&".repeat(500);
        IntStream.range(0, 4_000).forEach(
                i -> combined.add(event(EventType.PROPERTIES_CHANGED, i, longText + i, "%app" + i % 200 + "." + longText + i)));
        combined.add(event(EventType.PROPOSAL_WAITING, 4_000, "ben", "%billing.fee"));
        combined.add(new WebhookEvent("id", EventType.PROPERTIES_CHANGED, Instant.EPOCH,
                data(4_001, "ben", "<script>", List.of("%app199.pin"), List.of("%app199.pin"), null), 4_001));

        // when
        ObjectNode message = message(EventType.EVENTS_COMBINED, combined.data(new EventData.Origin(null, null, null)));

        // then
        assertThat(message.get("text").asText()).hasSizeLessThan(40_000).contains("Proposal 4000 waits",
                "The secret `%app199.pin` is now readable", "More events are in the history: 3620.");
        assertThat(message.get("blocks")).hasSizeLessThan(50).allMatch(it -> it.at("/text/text").asText().length() < 3000);
    }

    @Test
    void aReportNamesTheRevisionThatWasSkippedAndTheStatus() {
        EventData data = new EventData.Missed(new EventData.Origin(null, null, null), 12, 12,
                new EventData.Rejected("id", "properties.changed", new DeliveryView(false, "", 403, "")));

        assertThat(message(EventType.EVENTS_MISSED, data).get("text").asText()).isEqualTo(
                "The message about revision 12 was skipped, because this chat has rejected it repeatedly (status 403).");
    }

    @ParameterizedTest
    @EnumSource
    void theLongestMessageFitsIntoABlockOfSlack(EventType type) {
        String longText = "&".repeat(1024);
        List<String> names = Collections.nCopies(100, longText);
        EventData.Names all = new EventData.Names(names, names.size());
        EventData data = switch (type) {
            case PROPERTIES_CHANGED, PROPOSAL_WAITING, PROPOSAL_ENDED, PLAN_DROPPED ->
                data(12, longText, longText, names, List.of(), new EventData.Proposal(11, longText, "rejected"));
            case START_FAILED -> new EventData.StartFailed(ORIGIN, "build", 1, 1L, all, List.of());
            case START_RECOVERED -> new EventData.StartRecovered(ORIGIN, "build", "id");
            case TRIAL_FAILED -> new EventData.TrialFailed(ORIGIN, longText, "objected", all, longText);
            case EVENTS_MISSED -> new EventData.Missed(ORIGIN, 1, 2, null);
            case EVENTS_COMBINED -> new EventData.Combined(ORIGIN, List.of(), 2, 0);
            case WEBHOOK_TESTED -> new EventData.Tested(ORIGIN);
        };

        assertThat(message(type, data).at("/blocks/0/text/text").asText()).hasSizeLessThan(3000).doesNotContain("null")
                .doesNotContainPattern("&(?!amp;)");
    }

    private static EventData data(String by, String comment, List<String> names) {
        return data(12, by, comment, names, List.of(), null);
    }

    private static EventData data(long revision, String by, String comment, List<String> names, List<String> revealed,
            EventData.@Nullable Proposal proposal) {
        return new EventData.Revision(ORIGIN, revision, by, comment, CAUSE, new EventData.Names(names, names.size()), revealed,
                false, proposal);
    }

    private static WebhookEvent event(EventType type, int revision, String by, String name) {
        EventData data = data(revision, by, "<script>", List.of(name), List.of(), new EventData.Proposal(revision, by, ""));
        return new WebhookEvent("id", type, Instant.EPOCH, data, revision);
    }

    private static ObjectNode message(EventType type, EventData data) {
        return ChatMessage.of(new WebhookEvent("id", type, Instant.EPOCH, data, 12));
    }
}
