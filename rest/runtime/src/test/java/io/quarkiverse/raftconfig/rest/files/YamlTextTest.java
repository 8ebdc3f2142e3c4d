package io.quarkiverse.raftconfig.rest.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/** SnakeYAML finds the same events, lines and errors as with its own reader. */
class YamlTextTest {
    private static final List<String> PIECES = List.of("a", "b: ", "\n", "\n", "\r\n", "\r", "  ", "- ", "[", "]", "{", "}",
            ", ",
            "\"", "'", "|", ">-", " # c", "&x ", "*x", "!!str ", "---", "...", "? ", "\t", "\\n", "\\u00e9", "\ud83d\ude00",
            "\u2028",
            "\u0085", "\ufeff", "w".repeat(400));

    @Test
    void randomTextsGiveTheSameEvents() {
        Random random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            StringBuilder text = new StringBuilder();
            random.ints(1 + random.nextInt(10), 0, PIECES.size()).forEach(it -> text.append(PIECES.get(it)));

            assertThat(events(new YamlText(text.toString()))).as("%s", text)
                    .isEqualTo(events(new StreamReader(text.toString())));
        }
    }

    private static List<String> events(StreamReader reader) {
        List<String> events = new ArrayList<>();
        try {
            for (ParserImpl parser = new ParserImpl(reader, new LoaderOptions()); parser.peekEvent() != null;) {
                Event event = parser.getEvent();
                events.add(event + " in line " + event.getStartMark().getLine());
            }
        } catch (MarkedYAMLException e) {
            events.add("error in line " + e.getProblemMark().getLine());
        }
        return events;
    }
}
