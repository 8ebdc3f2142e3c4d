package io.quarkiverse.raftconfig.api.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;

import io.quarkiverse.raftconfig.api.applications.CreatedToken;
import io.quarkiverse.raftconfig.api.applications.TokenView;
import io.quarkiverse.raftconfig.api.properties.ValueView;
import io.quarkiverse.raftconfig.api.webhooks.WebhookRequest;
import io.quarkiverse.raftconfig.api.webhooks.WebhookView;
import io.quarkiverse.raftconfig.api.writes.WriteRequests;

class JsonRecordsTest {
    private static final JsonFactory JSON = new JsonFactory();

    public record Part(String inner) {
    }

    public record Whole(String text, long number, @Nullable Long absent, @EvenNull @Nullable String stated, @IfAny boolean flag,
            @IfAny List<String> names, @Inline @Nullable Part part, @Named("protected") boolean isProtected) {
    }

    @Test
    void writesTheFieldsInTheirOrder() throws IOException {
        assertThat(written(new Whole("a", 1, 2L, "b", true, List.of("c"), new Part("d"), true))).isEqualTo("""
                {"text":"a","number":1,"absent":2,"stated":"b","flag":true,"names":["c"],"inner":"d","protected":true}""");
    }

    @Test
    void leavesOutWhatIsEmptyAsTheComponentSays() throws IOException {
        assertThat(written(new Whole("", 0, null, null, false, List.of(), null, false))).isEqualTo("""
                {"text":"","number":0,"stated":null,"protected":false}""");
    }

    @Test
    void readsWhatItHasWritten() throws IOException {
        Whole whole = new Whole("a", Long.MAX_VALUE, 2L, "b", true, List.of("c"), new Part("d"), true);

        assertThat(read(written(whole))).isEqualTo(whole);
    }

    @Test
    void readsTheJsonOfOtherVersions() throws IOException {
        Whole empty = new Whole("", 0, null, null, false, List.of(), null, false);

        assertThat(read("{}")).isEqualTo(empty);
        assertThat(read("""
                {"later":{"a":[1]},"number":"many","absent":[],"flag":1,"names":{}}""")).isEqualTo(empty);
    }

    @Test
    void secretsStayOutOfLogs() {
        TokenView token = new TokenView("id", "orders", List.of(), false, 1, "ann", "", null);
        List<Record> records = List.of(new CreatedToken(token, "canary", null, List.of()),
                new WebhookRequest("https://canary", null, null),
                new WebhookView("id", null, "", "", 1, "ann", "", null, null, "active", null, "canary"),
                new WriteRequests.Put(null, "canary"),
                new WriteRequests.Transaction(null, List.of(new WriteRequests.Compare("a", "canary", null, null, null)),
                        List.of(),
                        List.of(new WriteRequests.Change("a", "canary"))),
                new ValueView("canary", false));

        assertThat(records.toString()).doesNotContain("canary");
    }

    private static String written(Record record) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = JSON.createGenerator(text)) {
            JsonRecords.write(record, out);
        }
        return text.toString();
    }

    private static Whole read(String json) throws IOException {
        try (JsonParser parser = JSON.createParser(json)) {
            parser.nextToken();
            return JsonRecords.read(JsonRecords.parse(parser), Whole.class);
        }
    }
}
