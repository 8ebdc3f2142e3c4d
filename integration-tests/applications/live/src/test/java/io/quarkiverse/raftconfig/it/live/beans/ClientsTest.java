package io.quarkiverse.raftconfig.it.live.beans;

import static io.quarkiverse.raftconfig.it.live.LiveApplication.API;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.awaitility.Durations.ONE_MINUTE;
import static org.awaitility.Durations.ONE_SECOND;

import java.lang.ref.WeakReference;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.it.http.Reply;
import io.quarkiverse.raftconfig.it.live.Stock;
import io.quarkiverse.raftconfig.runtime.live.ConfigScopeContext;
import io.quarkiverse.raftconfig.runtime.live.ReloadScheduler;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ClientProxy;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.helpers.test.AssertSubscriber;
import io.vertx.core.http.HttpServerResponse;

/** An unchanged REST client gets a new address, timeouts and headers, and the resource that calls it gets new values. */
@QuarkusTest
@SuppressWarnings("NullAway.Init") // Quarkus sets the fields.
class ClientsTest {
    private static final String URL = "quarkus.rest-client.bank.url";
    private static final String TENANT = "quarkus.rest-client.bank.headers.X-Tenant";

    @RestClient
    Bank bank;
    @RestClient
    Instance<Archive> archive;
    @RestClient
    Stock stock;
    @RestClient
    Webhooks webhooks;
    @RestClient
    Courier courier;
    @Inject
    OwnPort own;
    @Inject
    TillResource till;
    @Inject
    ConfigStore store;
    @Inject
    ReloadScheduler updates;
    @TestHTTPResource("till/pay")
    URI pay;

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private BankServer server;

    @BeforeEach
    void openTheBank() {
        server = new BankServer();
        write(URL, server.address("first"));
    }

    @AfterEach
    void closeTheBank() {
        API.removeAll("bank", "till.", "webhooks", "ourier");
        updates.catchUp().join();
        server.close();
    }

    @Test
    void newCallsHaveTheNewAddressAndHeaders() {
        assertThat(echo()).isEqualTo("/first/echo null");

        write(URL, server.address("second"));
        write(TENANT, "eu");
        assertThat(echo()).isEqualTo("/second/echo eu");

        store.apply(Changes.none().remove(URL).remove(TENANT).put("bank/mp-rest/url", server.address("third")));
        updates.catchUp().join();
        assertThat(echo()).isEqualTo("/third/echo null");
    }

    @Test
    void aStoredHeaderReplacesADeployedOneInAnyCase() {
        write("quarkus.rest-client.stock.url", server.address("stock"));
        write("quarkus.rest-client.stock.headers.x-tenant", "stored");

        assertThat(stock.level()).isEqualTo("/stock/level stored");
        API.removeAll("stock");
    }

    @Test
    void aStoredHeaderOfOneClientLeavesItTheDefaultHeaders() {
        write("quarkus.rest-client.headers.X-Tenant", "all");
        write("quarkus.rest-client.bank.headers.X-Other", "1");

        assertThat(echo()).isEqualTo("/first/echo all");
        API.removeAll("headers");
    }

    @Test
    void aSecondNameOfAStoredSettingIsRejected() {
        assertThat(API.put("bank/mp-rest/uri", server.address("second")).expect(422).body()).contains("same setting as " + URL);
    }

    @Test
    void aUniThatWasKeptWorksWhenItsClientIsClosed() {
        Uni<String> kept = bank.echo();
        assertThat(kept.await().atMost(ONE_MINUTE)).isEqualTo("/first/echo null");

        write(URL, server.address("second"));
        skipSeconds(100);
        await().atMost(ONE_MINUTE).until(() -> server.connections() == 0);

        assertThat(kept.await().atMost(ONE_MINUTE)).isEqualTo("/second/echo null");
    }

    @Test
    void aClientWithASubResourceDoesNotFollow() {
        assertThat(API.put("quarkus.rest-client.branches.url", server.address("a")).expect(422).body()).contains("protected");
    }

    @Test
    void aBeanGetsTheRandomPortOfTheApplication() {
        assertThat(own.port()).isEqualTo(pay.getPort());
    }

    @ApplicationScoped
    static class OwnPort {
        @ConfigProperty(name = "quarkus.http.test-port")
        int port;

        int port() {
            return port;
        }
    }

    @Test
    void newCallsHaveTheNewTimeout() {
        write("quarkus.rest-client.bank.read-timeout", "50");

        // The timeout also limits the time to connect, with another message.
        assertThatThrownBy(bank::slow).hasMessageFindingMatch("timeout (period of 50ms|of 50 ms)");
    }

    @Test
    void aValueWithWhichEachCallWouldFailIsRejected() {
        API.put(URL, "http://127.0.0.1:99999").expect(422);
        API.put(URL, "http://my_bank:8080").expect(422);
        assertThat(API.put(URL, "bank-2:8080").expect(422).body()).contains("begins with http://");
        assertThat(API.put("bank/mp-rest/readTimeout", "-1").expect(422).body()).contains("a timeout of 0 to");
    }

    @Test
    void deployedValuesThatAWriteCouldNotHaveWorkAndComeBack() {
        String prefix = "quarkus.rest-client.webhooks.";
        assertThat(webhooks.echo(server.address("hook"))).isEqualTo("/hook/echo null");

        // when another setting changes, and these two are replaced and restored
        write(prefix + "headers.X-Tenant", "eu");
        assertThat(webhooks.echo(server.address("hook"))).isEqualTo("/hook/echo eu");
        Map.of("url", server.address("other"), "read-timeout", "9000").forEach((setting, value) -> {
            write(prefix + setting, value);
            assertThat(API.delete(prefix + setting).status()).isIn(200, 204);
        });
        write(prefix + "headers.X-Tenant", "us");

        // then it has the new value, and writes are still checked
        assertThat(webhooks.echo(server.address("hook"))).isEqualTo("/hook/echo us");
        assertThat(API.get("/status").json().path("stale")).isEmpty();
        API.put(prefix + "url", "http://my_bank").expect(422);
        API.put(prefix + "read-timeout", "-2").expect(422);
        API.put(prefix + "connect-timeout", "-1").expect(422);
    }

    @Test
    void onlyTheAddressOfAClientOfEachRequestIsLive() {
        List<String> names = List.of("courier.address", "courier/mp-rest/url", Courier.class.getName() + "/mp-rest/uri",
                Courier.class.getName() + "/mp-rest/override-uri");
        for (String name : names) {
            String path = "c" + names.indexOf(name);
            Reply answer = API.put(name, "?trial=none&comment=test", server.address(path));

            assertThat(answer.expect(201).json().path("effect").asText()).as(name).isEqualTo("live");
            assertThat(echoInANewRequest()).isEqualTo("/" + path + "/echo null");
        }

        assertThat(API.restartPending()).doesNotContainAnyElementsOf(names);
        assertThat(API.put("courier/mp-rest/uri", server.address("a")).expect(422).body()).contains("must be tried");
        assertThat(API.put("quarkus.rest-client.courier.url", server.address("a")).expect(422).body()).contains("protected");
        assertThat(API.set("courier/mp-rest/readTimeout", "9000")).isEqualTo("restart");
    }

    private String echoInANewRequest() {
        Arc.container().requestContext().terminate();
        Arc.container().requestContext().activate();
        return courier.echo();
    }

    @Test
    void aClientWithoutAnAddressWorksOnceItHasOne() {
        assertThatThrownBy(() -> archive.get().read()).hasMessageContaining("Unable to determine the proper baseUrl");
        assertThat(API.get("/status").json().path("stale")).isEmpty();

        write(Archive.class.getName() + "/mp-rest/url", server.address("echo"));

        assertThat(archive.get().read()).isEqualTo("/echo null");
        // and it can't lose its only address again
        API.delete(Archive.class.getName() + "/mp-rest/url").expect(422);
    }

    @Test
    void aCallAndAStreamThatOutlastAChangeEndNormally() {
        // given a call on one instance, and a stream on the next
        CompletableFuture<String> call = CompletableFuture.supplyAsync(bank::slow);
        HttpServerResponse answer = server.nextResponse();
        write(URL, server.address("second"));
        AssertSubscriber<String> rates = bank.rates().subscribe().withSubscriber(AssertSubscriber.create(10));
        HttpServerResponse events = server.nextResponse().putHeader("Content-Type", "text/event-stream");

        // when the address changes, and the instances without calls have been closed
        write(URL, server.address("third"));
        echo();
        write(URL, server.address("fourth"));
        skipSeconds(200);
        await().atMost(ONE_MINUTE).until(() -> server.connections() == 2);

        // then both get their answers, and their connections are closed after that
        answer.end("paid");
        events.end("data: 1.08\n\n");
        assertThat(call.join()).isEqualTo("paid");
        rates.awaitCompletion(ONE_MINUTE).assertItems("1.08");
        await().atMost(ONE_MINUTE).until(() -> {
            skipSeconds(10);
            return server.connections() == 0;
        });
    }

    @Test
    void anEventLoopDoesNotWaitForAConstructor() {
        // given a round that can't end
        payment();
        store.apply(Changes.put(Map.of("drawer.opening", "1h", "till.debit", "1", "till.credit", "1")));
        await().atMost(ONE_MINUTE).until(() -> ConfigScopeContext.ofApplication().creating().contains("Drawer"));

        // then calls are answered meanwhile, by the old instances
        assertThat(payment()).isEqualTo("0 0 /first/echo null");

        API.removeAll("drawer.");
        CompletableFuture<Void> corrected = updates.catchUp();
        await().atMost(ONE_MINUTE).until(() -> {
            skipSeconds(1);
            return corrected.isDone();
        });
        assertThat(payment()).isEqualTo("1 1 /first/echo null");
    }

    @Test
    @Tag("applications")
    void aThousandTransactionsTearNoCallAndLeaveNothingBehind() {
        // given constant calls
        AtomicBoolean isWriting = new AtomicBoolean(true);
        CompletableFuture<Set<String>> answers = CompletableFuture.supplyAsync(
                () -> Stream.generate(this::payment).takeWhile(it -> isWriting.get()).collect(Collectors.toSet()));

        // when each transaction changes two values, and each tenth one the address too
        List<WeakReference<Object>> old = new ArrayList<>();
        for (int i = 1; i <= 1000; i++) {
            old.add(new WeakReference<>(ClientProxy.unwrap(till)));
            old.add(new WeakReference<>(ClientProxy.unwrap(bank)));
            Changes changes = Changes.put(Map.of("till.debit", "" + i, "till.credit", "" + i));
            store.apply(i % 10 == 0 ? changes.put(URL, server.address("b" + i / 10)) : changes);
        }
        updates.catchUp().join();
        isWriting.set(false);

        // then each call has both values of one transaction, and none has failed
        assertThat(answers.join()).hasSizeGreaterThan(1).allMatch(it -> it.matches("(\\d+) \\1 /\\w+/echo null"));
        assertThat(payment()).isEqualTo("1000 1000 /b100/echo null");

        // and the old instances, their connections and the threads that have created them go away
        write(URL, server.address("last"));
        await().atMost(ONE_MINUTE).pollInterval(ONE_SECOND).untilAsserted(() -> {
            skipSeconds(70);
            System.gc();
            assertThat(server.connections()).isZero();
            assertThat(old.stream().filter(it -> it.get() != null)).isEmpty();
            assertThat(Thread.getAllStackTraces().keySet()).extracting(Thread::getName)
                    .doesNotContain("raft-config-beans", "raft-config-live");
        });
    }

    private String payment() {
        return http.sendAsync(HttpRequest.newBuilder(pay).build(), BodyHandlers.ofString()).join().body();
    }

    private String echo() {
        return bank.echo().await().atMost(ONE_MINUTE);
    }

    private void write(String name, String value) {
        assertThat(API.set(name, value)).isEqualTo("live");
        updates.catchUp().join();
    }

    private void skipSeconds(int seconds) {
        IntStream.range(0, seconds).forEach(it -> updates.eachSecond());
    }
}
