package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.events;
import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static io.quarkiverse.raftconfig.cli.FakeStore.lost;
import static io.quarkiverse.raftconfig.cli.FakeStore.problem;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.it.Ports;

/** A request goes to the next address, and the exit code says what is known about a write. */
class FailoverTest {
    private static final String LARGE = "x".repeat(20_000);

    @AutoClose
    private final FakeStore a = new FakeStore();
    @AutoClose
    private final FakeStore b = new FakeStore();
    @AutoClose
    private final FakeStore c = new FakeStore();
    private final User user = new User(a.url(), b.url());

    @Test
    void repeatsALostWriteAtTheNextAddressWithTheSameKey() {
        a.answer(lost());
        b.answer(json(FakeStore.WRITTEN));

        assertThat(user.run("set", "x", "1").success()).startsWith("Revision 7: + x");

        assertThat(a.requests()).hasSize(1);
        assertThat(b.requests().getFirst().header("Idempotency-Key")).isNotEmpty()
                .isEqualTo(a.requests().getFirst().header("Idempotency-Key"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "broken", "500", "502" })
    void triesALargeRequestAtOneOtherAddress(String failure) {
        // given three members that fail on a request, and an address between them at which nothing listens
        List.of(a, b, c).forEach(it -> it.answer(switch (failure) {
            case "broken" -> lost();
            case "500" -> problem(500, "internal-error");
            default -> FakeStore.of(502, "text/html", "Bad gateway");
        }));
        User ofThree = new User(a.url(), "http://127.0.0.1:" + Ports.free(), b.url(), c.url());

        // when the request is large
        String error = ofThree.run("set", "x", LARGE, "--dry-run").failure(3);

        // then the third member does not get it
        assertThat(error).contains("Nothing was changed", "no more than one other address");
        assertThat(List.of(a, b, c)).extracting(it -> it.requests().size()).containsExactly(1, 1, 0);
    }

    @Test
    void triesALargeWriteTwiceAtALoadBalancer() {
        a.answer(lost());

        assertThat(new User(a.url()).run("set", "x", LARGE).failure(4)).contains("may have been made", "one other address");

        assertThat(a.requests()).hasSize(2);
    }

    @Test
    void aLargeWriteWaitsForTheNewLeaderAtTheOtherAddress() {
        a.answer(lost());
        b.answer(problem(503, "no-leader"), json(FakeStore.WRITTEN));

        new User(a.url(), b.url(), c.url()).run("set", "x", LARGE).success();

        assertThat(List.of(a, b, c)).extracting(it -> it.writes().size()).containsExactly(1, 2, 0);
    }

    @Test
    void triesASmallRequestAtAllAddresses() {
        a.answer(lost());
        b.answer(problem(500, "internal-error"));
        c.answer(json(FakeStore.WRITTEN));

        new User(a.url(), b.url(), c.url()).run("set", "x", "1").success();
    }

    @Test
    void waitsAsLongAsABusyStoreAsks() {
        a.answer(busy(1), json(FakeStore.WRITTEN));
        long start = System.nanoTime();

        new User(a.url()).run("set", "x", "1").success();

        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(1_000_000_000);
    }

    @Test
    void givesUpIfABusyStoreAsksForMoreThanTheTimeout() {
        a.answer(busy(3600));

        assertThat(new User(a.url()).run("set", "x", "1").failure(3)).contains("has too many requests");

        assertThat(a.requests()).hasSize(1);
    }

    private static FakeStore.Answer busy(int seconds) {
        return exchange -> {
            exchange.getResponseHeaders().set("Retry-After", String.valueOf(seconds));
            problem(429, "too-many-requests").send(exchange);
        };
    }

    @Test
    void givesEachWriteANewKey() {
        a.answer(json(FakeStore.WRITTEN));

        user.run("set", "x", "1").success();
        user.run("unset", "x").success();

        assertThat(a.writes()).extracting(it -> it.header("Idempotency-Key")).doesNotContain("").doesNotHaveDuplicates();
    }

    @Test
    void aStoreThatRefusesConnectionsIsNotReachable() {
        String closed = "http://127.0.0.1:" + Ports.free();

        assertThat(new User(closed).run("set", "x", "1").failure(3)).contains("Nothing was changed", "! " + closed);
    }

    @Test
    void aStoreWithoutALeaderIsNotReachable() {
        a.answer(problem(503, "no-leader"));
        b.answer(problem(503, "no-leader"));

        assertThat(user.run("set", "x", "1", "--timeout", "300ms").failure(3)).contains("Nothing was changed", "no-leader");
    }

    @Test
    void aBusyStoreIsNotCalledUnreachable() {
        a.answer(problem(429, "too-many-requests"));
        b.answer(problem(503, "no-leader"));

        assertThat(user.run("set", "x", "1", "--timeout", "300ms").failure(3))
                .contains("has too many requests. Try again later. Nothing was changed").doesNotContain("not reachable");
    }

    @Test
    void theOutcomeStaysUnknownIfNoAddressCanReportIt() {
        a.answer(problem(504, "outcome-unknown"));
        b.answer(problem(503, "no-leader"));

        assertThat(user.run("set", "x", "1", "--timeout", "300ms").failure(4))
                .contains("may have been made", "raft-config history")
                .doesNotContain("Nothing was changed");
    }

    @Test
    void aLaterRejectionDoesNotProveThatALostWriteFailed() {
        a.answer(FakeStore.of(502, "text/html", "Bad gateway"));
        b.answer(problem(422, "refused"));

        assertThat(user.run("set", "x", "1").failure(4)).contains("HTTP status 502", "rejected the retry: It is refused");
    }

    @Test
    void aLostDryRunHasChangedNothing() {
        a.answer(lost());
        b.answer(lost());

        user.run("set", "x", "1", "--dry-run", "--timeout", "300ms").failure(3);
    }

    @ParameterizedTest
    @ValueSource(strings = { "token create --app orders", "token withdraw 3fa9c1d2e07b55aa --app orders", "reject 4" })
    void doesNotRepeatALostWriteThatHasNoKey(String command) {
        a.answer(lost());

        assertThat(user.run(command.split(" ")).failure(4))
                .containsPattern("To check, run: raft-config (token list|proposals)");

        assertThat(a.writes()).hasSize(1);
        assertThat(b.writes()).isEmpty();
    }

    @Test
    void doesNotTakeARejectionToAnotherAddress() {
        a.answer(problem(422, "refused"));

        User.Run run = user.run("set", "x", "1", "--json");

        assertThat(run.failure(1)).isEqualTo("It is refused.\n");
        assertThat(run.out()).startsWith("{\"type\":\"urn:raft-config:problem:refused\"");
        assertThat(b.requests()).isEmpty();
    }

    @Test
    void repeatsATrialWhoseStreamEndsWithoutAResult() {
        String step = "1 step {'step':'one','open':1,'fine':0,'objected':0,'lost':0,'unable':0}";
        a.answer(events(step, step));
        b.answer(events(step, "2 result {'status':200,'body':" + FakeStore.WRITTEN + "}"));

        User.Run run = user.run("set", "--trial", "x", "1");

        assertThat(run.success()).startsWith("Revision 7");
        assertThat(run.err()).isEqualTo("Trying on one instance of each application: 1 being observed\n");
        assertThat(b.requests().getFirst().target()).startsWith("/properties/x?").contains("trial=20s");
    }

    @Test
    void saysThatNothingWasWrittenIfTheMemberDiesLongBeforeTheEndOfItsTrial() {
        // given a member that dies, and instances that are still in its trial for a moment
        String step = "1 step {'step':'one','fine':1,'observing':1,'secondsLeft':900,'comparison':{}}";
        a.answer(events(step));
        AtomicInteger attempts = new AtomicInteger();
        b.answer(exchange -> (attempts.incrementAndGet() == 1
                ? events("1 result {'status':409,'body':{'type':'urn:raft-config:problem:conflict','code':'trial-busy'}}")
                : events(step, "2 result {'status':422,'body':{'type':'urn:raft-config:problem:refused','detail':'No'}}"))
                .send(exchange));

        // when the repeated trial fails, then the outcome is known
        String error = user.run("set", "--trial=15m", "x", "1").failure(1);

        assertThat(error).contains("1 being observed\n",
                "The trial was interrupted: its member has stopped, or the connection was closed. Nothing was written.\n")
                .doesNotContain("unknown", "healthy");
        assertThat(attempts).hasValue(2);
    }

    @Test
    void saysThatTheMemberOfATrialStopsBeforeItTriesAnotherOne() {
        a.answer(events("1 step {'step':'all','fine':3,'observing':1,'secondsLeft':2,'comparison':{}}",
                "2 result {'status':503,'body':{'type':'urn:raft-config:problem:no-leader','detail':'the member stops'}}"));
        b.answer(events("1 step {'step':'all','fine':2}", "2 result {'status':200,'body':" + FakeStore.WRITTEN + "}"));

        User.Run run = user.run("set", "--trial", "x", "1");

        assertThat(run.success()).startsWith("Revision 7");
        assertThat(run.err()).containsSubsequence("Trying on all instances: 1 being observed, 2 healthy\n",
                "The trial was interrupted: ", "member stops", "The command begins the trial again",
                "Trying on all instances: 2 healthy\n");
    }

    @Test
    void aTrialBeginsAgainThroughTheSameAddressAfterTheTimeoutOfTheCommand() {
        AtomicInteger attempts = new AtomicInteger();
        a.answer(exchange -> events(attempts.incrementAndGet() <= 2
                ? "1 result {'status':503,'body':{'type':'urn:raft-config:problem:no-leader','detail':'the member stops'}}"
                : "1 result {'status':200,'body':" + FakeStore.WRITTEN + "}").send(exchange));

        assertThat(user.run("set", "--trial", "x", "1", "--store", a.url(), "--timeout", "300ms").success())
                .startsWith("Revision 7");
    }

    @Test
    void aTrialThatIsCutOffNearItsEndMayHaveBeenWritten() {
        var cutOff = events("1 step {'step':'all','fine':1,'observing':0,'secondsLeft':4,'comparison':{}}");
        a.answer(cutOff);
        b.answer(cutOff);

        assertThat(user.run("set", "--trial", "x", "1", "--timeout", "300ms").failure(4))
                .contains("closed near the end of the trial", "The outcome is unknown").doesNotContain("Nothing was written");
    }

    @Test
    void savesNeitherAPartOfABackupNorThePageOfAnotherServer(@TempDir Path directory) {
        a.answer(exchange -> {
            exchange.sendResponseHeaders(200, 1000);
            exchange.getResponseBody().write(new byte[10]);
            exchange.getResponseBody().flush();
            throw new IOException("cut on purpose");
        });
        b.answer(exchange -> {
            exchange.getResponseHeaders().clear();
            FakeStore.of(200, "text/html", "Log in").send(exchange);
        });

        String error = user.run("backup", directory.resolve("file").toString(), "--timeout", "300ms").failure(3);

        assertThat(error).contains("not from a store");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aWrongPathIsNotAMissingProperty() {
        a.answer(FakeStore.of(404, "text/html", "Not found"));
        b.answer(FakeStore.of(404, "text/html", "Not found"));

        assertThat(user.run("get", "x").failure(3)).contains("no HTTP API at this path");
    }

    @Test
    void aWriteMayHaveBeenMadeIfAProxyRemovesTheHeadersOfTheStore() {
        a.answer(exchange -> {
            exchange.getResponseHeaders().clear();
            json("{'token':'t'}").send(exchange);
        });
        b.answer(json("{'token':'t'}"));

        assertThat(user.run("token", "create", "--app", "orders").failure(4)).contains("Raft-Config-Node");
        assertThat(b.requests()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = { "RAFTCFBK, and only a part of the rest", "" })
    void doesNotSaveABackupWithAWrongChecksum(String body, @TempDir Path directory) {
        a.answer(FakeStore.of(200, "application/octet-stream", body));

        assertThat(user.run("backup", directory.resolve("file").toString()).failure(3)).contains("checksum");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void savesABackupAlsoIfAProxyRemovesItsRevision(@TempDir Path directory) {
        // The digits 1 to 9, and their CRC-32C.
        byte[] backup = HexFormat.of().parseHex("313233343536373839e3069283");
        a.answer(exchange -> {
            exchange.sendResponseHeaders(200, backup.length);
            exchange.getResponseBody().write(backup);
        });
        Path file = directory.resolve("file");

        assertThat(user.run("backup", file.toString()).success()).isEqualTo("Saved to " + file + ".\n");
        assertThat(file).hasBinaryContent(backup);
    }
}
