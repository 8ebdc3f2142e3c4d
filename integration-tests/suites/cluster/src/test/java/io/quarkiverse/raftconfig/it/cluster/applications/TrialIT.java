package io.quarkiverse.raftconfig.it.cluster.applications;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas.app;
import static io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas.directory;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Followers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.LongLimits;
import io.quarkiverse.raftconfig.it.cluster.fixtures.PaymentService;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Trials;
import io.quarkiverse.raftconfig.it.http.Reply;

/**
 * Five replicas of a shop, and two of another build that follow them, while customers pay everywhere. A value that breaks
 * payments harms only the instances that try it.
 */
@Tag("processes")
class TrialIT {
    private static final String ADDRESS = "shop.payment.address";
    private static final String TIMEOUT = "shop.payment.timeout";
    private static final String RECEIPT = "shop.payment.receipt-bytes-max";
    /** On a busy machine, a payment can take long. */
    private static final String PATIENT = "50s";
    private static final String FOLLOWER = "follower-";
    private static final String FAIL = " requests fail; before, ";
    private static final int REPLICAS = 5;
    /** So that a value can end the process. */
    private static final List<String> JVM = Stream
            .concat(LongLimits.JVM_WITH_EXPIRING_LIMITS.stream(), Stream.of("-XX:+ExitOnOutOfMemoryError"))
            .toList();

    private final PaymentService service = new PaymentService();
    private final Cluster shop = Cluster.of(app(), directory(TrialIT.class), JVM, REPLICAS);
    private final Followers followers = new Followers(shop, directory(TrialIT.class), JVM);
    private final List<Replica> all = new ArrayList<>(shop.replicas());
    private Customers customers;
    private long revision;

    @BeforeEach
    void open() throws IOException {
        shop.start();
        coordinator().api().write(ADDRESS, service.good());
        coordinator().api().write(TIMEOUT, PATIENT);
        for (Replica other : List.of(followers.make(FOLLOWER + 1), followers.make(FOLLOWER + 2))) {
            other.useApp(followers.withNumberAsBanner());
            other.start();
            all.add(other);
        }
        all.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
        customers = new Customers(all);
        customers.awaitAllPay();
        customers.failed();
        revision = coordinator().api().revision();
    }

    @AfterEach
    void close() {
        if (customers != null) {
            customers.close();
        }
        followers.close();
        shop.close();
        service.close();
    }

    private Replica coordinator() {
        return shop.replicas().getFirst();
    }

    @Test
    void aBadValueHarmsOnlyTheInstancesThatTryIt() {
        // when there is no payment service at the new address, then one instance of each build notices it
        assertOnlyTriersAreHarmed(tryOut(Map.of(ADDRESS, service.wrong())), 422, FAIL);

        // and also when the service needs more time
        assertOnlyTriersAreHarmed(tryOut(Map.of(TIMEOUT, PaymentService.MILLIS / 2 + "ms")), 422, FAIL);

        // and when payments hang
        assertOnlyTriersAreHarmed(
                Trials.tryOut(coordinator(), Map.of(ADDRESS, service.silent(), TIMEOUT, "1h"), Duration.ofMinutes(1)), 422,
                "requests take more than");

        // and when the value ends the process, which does not use it any more after its restart
        assertOnlyTriersAreHarmed(tryOut(Map.of(RECEIPT, "2000000000")), 409, "has disappeared");

        // when the service is too small for all of them, then they notice it before the address is written
        Reply tooSmall = tryOut(Map.of(ADDRESS, service.forFew()));
        assertThat(tooSmall.status()).as(tooSmall.body()).isEqualTo(422);
        assertThat(tooSmall.body()).contains(FAIL);
        awaitOldValues();

        // when all can pay at the new address, then it is written, and no payment fails
        Reply good = Trials.tryOut(coordinator(), Map.of(ADDRESS, service.otherGood()), Duration.ofSeconds(10));
        assertThat(good.status()).as(good.body()).isEqualTo(200);
        assertThat(coordinator().api().readLinearizable(ADDRESS)).isEqualTo(service.otherGood());
        customers.awaitAllPay();
        assertThat(customers.failed()).isEmpty();
    }

    /** That is at most one instance of each build; the answer names one of them. */
    private void assertOnlyTriersAreHarmed(Reply answer, int status, String reason) {
        assertThat(answer.status()).as(answer.body()).isEqualTo(status);
        assertThat(answer.body()).contains(reason);
        Map<String, String> failures = awaitOldValues();
        Set<String> harmed = failures.keySet();
        assertThat(harmed).anyMatch(it -> answer.body().contains("shop " + it + ": "));
        assertThat(harmed).as("%s", failures).filteredOn(it -> it.startsWith(FOLLOWER)).hasSizeLessThanOrEqualTo(1);
        assertThat(harmed).as("%s", failures).filteredOn(it -> !it.startsWith(FOLLOWER)).hasSizeLessThanOrEqualTo(1);
    }

    /** Waits until everybody can pay as before. Returns the replicas that have failed payments meanwhile. */
    private Map<String, String> awaitOldValues() {
        Awaitility.await().atMost(Cluster.START_TIMEOUT).ignoreException(UncheckedIOException.class).untilAsserted(() -> {
            // The first process that ends stops the trial. Another one may end later.
            List<Replica> gone = all.stream().filter(it -> !it.isAlive()).toList();
            gone.forEach(Replica::start);
            gone.forEach(it -> it.awaitReady(Cluster.START_TIMEOUT));
            for (Replica replica : all) {
                assertThat(replica.get("/shop/config/payment.address").body()).isEqualTo(service.good());
                assertThat(replica.get("/shop/config/payment.timeout").body()).isEqualTo(PATIENT);
                assertThat(replica.get("/shop/config/payment.receipt-bytes-max").status()).isEqualTo(404);
            }
        });
        assertThat(coordinator().api().revision()).isEqualTo(revision);
        service.hangUp();
        customers.awaitAllPay();
        return customers.failed();
    }

    private Reply tryOut(Map<String, String> values) {
        return Trials.tryOut(coordinator(), values);
    }
}
