package io.quarkiverse.raftconfig.it.live;

import static io.quarkiverse.raftconfig.it.live.LiveApplication.API;
import static io.quarkiverse.raftconfig.it.live.LiveApplication.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.ScheduledJobPaused;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.SkippedExecution;
import io.quarkus.scheduler.SuccessfulExecution;
import io.quarkus.scheduler.Trigger;
import io.quarkus.test.junit.QuarkusTest;

/** The scheduler looks for due jobs once a second. So some tests watch several jobs at once. */
@QuarkusTest
class JobsTest {
    @Inject
    Jobs jobs;
    @Inject
    Scheduler scheduler;
    @Inject
    Event<ScheduledJobPaused> pauses;

    @AfterEach
    void removeValues() {
        API.removeAll("jobs.");
        soon().until(() -> Stream.of("report", "export", "tick", "abroad").map(scheduler::getScheduledJob)
                .allMatch(Objects::isNull));
    }

    @Test
    void jobsThatWereOffRunWithTheirIdentitiesThreadsAndEvents() {
        String failing = "_" + Jobs.class.getName() + "#failing";

        assertThat(API.set("jobs.report", "1s")).isEqualTo("live");
        API.set("jobs.failing", "1s");

        soon().until(() -> !successesOf("report").isEmpty() && !jobs.failures.isEmpty());
        assertThat(jobs.failures.element().getExecution().getTrigger().getId()).isEqualTo(1 + failing);
        assertThat(jobs.failures.element().getException()).hasMessageContaining("as the test wants");
        assertThat(jobs.ranOnEventLoop).isTrue();
        assertThat(skipsOf(2 + failing)).containsExactly(Jobs.Always.class.getName());
        assertThat(API.restartPending()).noneMatch(it -> it.startsWith("jobs."));
    }

    @Test
    void aPauseOutlastsChangesAndOff() {
        change("report", "1h");
        scheduler.pause("report");

        API.set("jobs.report", "off");
        soon().until(() -> scheduler.getScheduledJob("report") == null);
        change("report", "2h");

        soon().until(() -> scheduler.isPaused("report"));
        scheduler.resume("report");
        change("report", "3h");
        assertThat(scheduler.isPaused("report")).isFalse();
    }

    @Test
    void aPausedJobThatIsChangedAndResumedAtOnceKeepsItsNextRun() {
        change("tick", "0 0 12 * * ?");
        scheduler.pause("tick");
        Trigger changed = change("tick", "* * * * * ?");
        soon().until(() -> scheduler.isPaused("tick"));

        scheduler.resume("tick");

        assertThat(changed.getNextFireTime()).isBeforeOrEqualTo(Instant.now().plusSeconds(1));
        soon().until(() -> jobs.successes.stream().anyMatch(it -> changed.equals(it.getExecution().getTrigger())));
    }

    @Test
    void aRunInProgressStillPreventsTheNextOneAfterAChange() {
        change("export", "1s");
        soon().until(() -> runsOf("export") == 1);
        try {
            Trigger changed = change("export", "2s");

            soon().until(() -> jobs.skips.stream().anyMatch(it -> changed.equals(it.getExecution().getTrigger())));
            assertThat(runsOf("export")).isOne();
        } finally {
            jobs.endsOfExports.release(1000);
        }
        soon().until(() -> runsOf("export") > 1);
    }

    @ParameterizedTest
    @ValueSource(ints = { 1, 2 })
    @Tag("applications")
    void constantChangesNeitherSkipNorRepeatARunOfACronJob(int seconds) {
        jobs.successes.clear();
        List<String> crons = List.of("*/" + seconds + " * * * * ?", "0/" + seconds + " * * * * ?");
        change("tick", crons.getFirst());
        soon().until(() -> !successesOf("tick").isEmpty());
        Instant first = successesOf("tick").getFirst();

        AtomicInteger changes = new AtomicInteger();
        soon().pollInterval(Duration.ofMillis(5)).until(() -> {
            API.set("jobs.tick", crons.get(changes.incrementAndGet() % 2));
            return successesOf("tick").size() > 3;
        });

        List<Instant> ticks = successesOf("tick");
        Instant last = ticks.getLast();
        List<Instant> expected = successesOf("control").stream()
                .filter(it -> it.getEpochSecond() % seconds == 0 && it.isAfter(first) && it.isBefore(last)).toList();
        // An earlier run may end after a later one.
        soon().untilAsserted(() -> assertThat(successesOf("tick")).doesNotHaveDuplicates().containsAll(expected));
    }

    @Test
    void theZoneFollowsAndTheDelayCountsFromTheStart() {
        Trigger noon = change("tick", "0 0 12 * * ?");
        Trigger late = change("late", "2s");
        assertThat(noon.getNextFireTime().atZone(ZoneId.of("Asia/Kathmandu")).toLocalTime()).isEqualTo(LocalTime.NOON);

        assertThat(API.set("jobs.zone", "UTC")).isEqualTo("live");

        soon().until(() -> scheduler.getScheduledJob("tick").getNextFireTime().atZone(ZoneId.of("UTC")).toLocalTime(),
                LocalTime.NOON::equals);
        assertThat(late.getNextFireTime()).isAfter(Instant.now().plus(Duration.ofMinutes(30)));
        assertThat(successesOf("late")).isEmpty();
        assertThat(API.restartPending()).noneMatch(it -> it.startsWith("jobs."));
    }

    @Test
    void aJobThatIsOffNeedsItsZoneOnlyToBeTurnedOn() {
        assertThat(API.put("jobs.abroad", "0 0 12 * * ?").expect(422).body()).contains("a time zone");

        API.set("jobs.abroad-zone", "Asia/Tokyo");
        Trigger noon = change("abroad", "0 0 12 * * ?");

        assertThat(noon.getNextFireTime().atZone(ZoneId.of("Asia/Tokyo")).toLocalTime()).isEqualTo(LocalTime.NOON);
        API.put("jobs.abroad-zone", "Mars/Olympus").expect(422);
    }

    @Test
    void anEarlyObserverOfTheStartCanPauseAJob() {
        assertThat(scheduler.isPaused("paused")).isTrue();

        change("paused", "2s");

        assertThat(scheduler.isPaused("paused")).isTrue();
    }

    @Test
    void aPauseThatHasReachedTheReplacedTriggerCounts() {
        Trigger replaced = change("report", "1h");
        change("report", "2h");

        pauses.fire(new ScheduledJobPaused(replaced));

        assertThat(scheduler.isPaused("report")).isTrue();
        scheduler.resume("report");
    }

    @Test
    void aTriggerKeepsItsMethodAndItsPreviousRunAndKnowsItsNextOne() {
        Trigger declared = scheduler.getScheduledJob("hourly");
        Instant run = soon().until(declared::getPreviousFireTime, Objects::nonNull);

        Trigger changed = change("hourly", "2h");

        assertThat(List.of(declared, changed)).extracting(Trigger::getMethodDescription)
                .containsOnly(Jobs.class.getName() + "#others");
        assertThat(changed.getPreviousFireTime()).isEqualTo(run);
        assertThat(changed.getNextFireTime()).isEqualTo(run.plus(Duration.ofHours(2)));
        assertThat(scheduler.unscheduleJob("hourly")).isNull();
    }

    @Test
    void anIntervalBesideACronIsUnused() {
        assertThat(API.set("jobs.ignored", "5s")).isEqualTo("unused");
    }

    @Test
    void aScheduleThatTheSchedulerWouldRefuseIsRejected() {
        API.put("jobs.report", "often").expect(422);
        assertThat(API.put("jobs.tick", "*/5 * * * *").expect(422).body()).contains("in the syntax QUARTZ")
                .doesNotContain("in every month");
    }

    /** The parser accepts them. But in some month the trigger throws, and the scheduler then runs no job any more. */
    @ParameterizedTest
    @ValueSource(strings = { "0 0 0 31W * ?", "0 0 0 29W * ?", "0 0 0 30W 4 ?", "0 0 0 ? * FRI-MON/2" })
    void aCronThatWouldStopTheSchedulerIsRejected(String cron) {
        assertThat(API.put("jobs.tick", cron).expect(422).body()).contains("in every month");
    }

    @Test
    void aDeployedCronThatAWriteCouldNotHaveComesBack() {
        change("monthly", "0 0 0 LW * ?");

        API.removeAll("jobs.monthly");

        soon().until(() -> scheduler.getScheduledJob("monthly").toString().contains("31W"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "0 0 0 LW * ?", "0 0 0 29 2 ?", "0 0 0 30 2 ?", "0 0 0 1 1 ? 2099" })
    void aCronThatRunsRarelyOrNeverIsAccepted(String cron) {
        assertThat(change("tick", cron).getId()).isEqualTo("tick");
    }

    /** Returns when the scheduler has the new schedule. */
    private Trigger change(String identity, String schedule) {
        Trigger before = scheduler.getScheduledJob(identity);
        API.set("jobs." + identity, schedule);
        return soon().until(() -> scheduler.getScheduledJob(identity), it -> !it.equals(before));
    }

    private long runsOf(String identity) {
        return jobs.runs.stream().filter(it -> it.getTrigger().getId().equals(identity)).count();
    }

    private List<Instant> successesOf(String identity) {
        return jobs.successes.stream().map(SuccessfulExecution::getExecution)
                .filter(it -> it.getTrigger().getId().equals(identity)).map(ScheduledExecution::getScheduledFireTime).toList();
    }

    private List<String> skipsOf(String identity) {
        return jobs.skips.stream().filter(it -> it.getExecution().getTrigger().getId().equals(identity))
                .map(SkippedExecution::getDetail).toList();
    }
}
