package io.quarkiverse.raftconfig.it.fuzzing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.properties.command.PlannedTime;
import io.quarkiverse.raftconfig.properties.command.Rollback;
import io.quarkiverse.raftconfig.properties.command.SessionCommand;
import io.quarkiverse.raftconfig.properties.command.StampedCommand;
import io.quarkiverse.raftconfig.properties.command.Transaction;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.command.Transaction.Compare;
import io.quarkiverse.raftconfig.properties.state.ConfigState;
import io.quarkiverse.raftconfig.properties.state.Plans;
import io.quarkiverse.raftconfig.properties.state.Proposal;
import io.quarkiverse.raftconfig.properties.state.PublishedState;

/** Builds the seeds of parsers. */
public final class Seeds {

    private Seeds() {
    }

    /** In each template, {@code TEXT} stands for the text, and the part between {@code «} and {@code »} is repeated. */
    public static List<byte[]> of(String text, int count, String... templates) {
        return Stream.of(templates).map(it -> expanded(it, count).replace("TEXT", text).getBytes(UTF_8)).toList();
    }

    /** {@code NUMBER} stands for the number of the repetition. */
    private static String expanded(String template, int count) {
        int from = template.indexOf('«');
        int to = template.indexOf('»');
        return from < 0 ? template
                : template.substring(0, from) + IntStream.range(0, count)
                        .mapToObj(i -> template.substring(from + 1, to).replace("NUMBER", Integer.toString(i)))
                        .collect(Collectors.joining()) + expanded(template.substring(to + 1), count);
    }

    /** Writes of the application {@code orders} with each kind of name, condition and command. */
    static List<StampedCommand> writes(String text, int count) {
        Transaction put = new Transaction("ann", text, "orders\t" + text, IntStream.range(0, count)
                .mapToObj(i -> new Change("%orders.n" + i + "." + text, text, Expectation.none())).toList());
        PlannedTime later = PlannedTime.after(Duration.ofHours(1));
        PublishedState empty = new ConfigState().published();
        return List.of(put, new SessionCommand(1, 1, 0, new Transaction(text, null, null, put.changes())),
                put.withKey("orders\t1").commented(null).comparing(
                        List.of(new Compare("%orders." + text, Expectation.value(text))),
                        List.of(new Change("%orders." + text, null, Expectation.revision(1)))),
                Plans.planned(put.withKey("orders\t2"), null, later, empty),
                Plans.planned(put.withKey("orders\t3"), PlannedTime.at(Instant.EPOCH), later, empty),
                put.withKey("orders\t4").with(
                        List.of(new Change("%at-19700101T000000Z-absent--orders." + text, text, Expectation.none())),
                        List.of()),
                Proposal.proposing(put.withKey("orders\t5"), new Proposal.Options("20s", "2030-01-01T00:00:00Z", "10m")),
                new Rollback("ann", text, "orders\t6", 1, "%orders."));
    }
}
