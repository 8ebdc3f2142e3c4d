package io.quarkiverse.raftconfig.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.ParsedName.Segment;

/** The console reads a name as the server does. */
@Tag("browser")
class ConsoleNamesIT {
    @RegisterExtension
    static final Console CONSOLE = new Console();

    @Test
    void namesHaveTheSameParts() {
        Visitor alice = CONSOLE.visitor("alice");
        for (String text : List.of("a", "%dev.a.b", "a[0][12].b", "a.b[3]", "\"a.b\".c", "a.\"b.c\"[1]", "a.\"b[1]\"",
                "a[x.y].b", "a.\"*\".b c")) {
            ParsedName name = ParsedName.of(text);
            Object parts = alice.page().evaluate("""
                    async (name) => {
                        const { indexed, profiled, segments } = await import(new URL('model/names.js', location.href));
                        const [, plain] = profiled(name);
                        const [list, index] = indexed(name);
                        return [plain, segments(plain).map((it) => it.written), index && list];
                    }""", text);
            assertThat(parts).isEqualTo(List.of(name.withoutProfile(), name.segments().stream().map(Segment::written).toList(),
                    name.list() == null ? "" : name.list()));
        }
    }
}
