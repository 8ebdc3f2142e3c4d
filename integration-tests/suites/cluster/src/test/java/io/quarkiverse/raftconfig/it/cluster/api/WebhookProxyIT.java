package io.quarkiverse.raftconfig.it.cluster.api;

import static io.quarkiverse.raftconfig.it.cluster.fixtures.Operator.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Properties;

import javax.net.ssl.SSLContext;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import com.fasterxml.jackson.databind.JsonNode;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Certificates;
import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StoreMembers;
import io.quarkiverse.raftconfig.it.cluster.fixtures.StorePage;
import io.quarkiverse.raftconfig.it.cluster.fixtures.ThreeReplicas;
import io.quarkiverse.raftconfig.it.cluster.fixtures.WebhookReceiver;

/**
 * The ready-made store sends webhooks through a real proxy with a login, to receivers with private certificate authorities. The
 * part {@code native} runs this with its executable.
 */
@Tag("processes")
class WebhookProxyIT {

    private static final String TRUST_STORE_OF_JVM = "javax.net.ssl.trustStore";

    private final Path directory = ThreeReplicas.directory(WebhookProxyIT.class);
    private final Shell shell = new Shell(directory);
    private final Certificates company = new Certificates(directory.resolve("company"));
    private final Certificates other = new Certificates(directory.resolve("other"));

    @AutoClose
    private final WebhookReceiver chat = receiver(company.server("chat.test"));
    @AutoClose
    private final WebhookReceiver partner = receiver(other.server("partner.test"));
    @AutoClose
    private final WebhookReceiver plain = receiver(null);
    @AutoClose
    private final Cluster store = StoreMembers.of(directory.resolve("store"), 1);
    private final Replica member = store.replicas().getFirst();
    @AutoClose
    private final CompanyProxy proxy = new CompanyProxy(directory.resolve("proxy"),
            Map.of("chat.test", chat.port(), "wrong-name.test", chat.port(), "partner.test", partner.port()),
            Map.of("plain.test", plain.port(), "store.test", member.httpPort()));

    WebhookProxyIT() throws IOException {
    }

    @BeforeEach
    void allowHosts() {
        member.set("quarkus.raft-config.webhooks.hosts", "*.test,http://plain.test," + plain.origin());
        member.set("no_proxy", "10.0.0.0/8");
        shell.set("RAFT_CONFIG_STORE", member.uri().toString());
        shell.set("RAFT_CONFIG_USER", "admin");
        shell.set("RAFT_CONFIG_PASSWORD", "of-admin");
    }

    @Test
    void anEventWaitsUntilTheStoreHasTheLoginAndTheAuthorityAsOnThePage() throws IOException {
        // given a store without the login, an invalid http_proxy, and a PEM file that its JVM can't read
        member.set("https_proxy", proxy.urlWithoutLogin());
        member.set("http_proxy", proxy.url().replace("http", "socks5"));
        member.set(TRUST_STORE_OF_JVM, company.file("authority.crt").toString());
        store.start();
        String ofChat = add("https://chat.test/events", "orders");
        String ofPlain = add("http://plain.test/events", "billing");

        // when a value changes, then the webhook shows why its event waits, and plain HTTP works
        shell.run("raft-config set shop.banner Sale --app orders --accept unchecked").success();
        soon().untilAsserted(() -> assertThat(listed("orders").toString()).contains("\"state\":\"failing\"", "\"status\":407",
                "\"waitingEvents\":1"));
        assertThat(test(ofChat).failure(1)).contains("the proxy needs a login");
        assertThat(test(ofPlain).failure(1)).contains("must have the form");
        test(add(plain.origin() + "/direct", "billing")).success();

        // when it gets the login and the settings of the page
        member.stop();
        member.unset(TRUST_STORE_OF_JVM);
        member.set("https_proxy", proxy.url());
        member.set("http_proxy", proxy.url());
        Path authorities = Files.copy(company.file("authority.crt"), company.file("trusted.crt"));
        useSettingsOfPage(authorities);
        member.set("quarkus.tls.company.reload-period", "1s");
        store.start();

        // then the event arrives, and no receiver gets the login
        soon().untilAsserted(() -> assertThat(listed("orders").path("state").asText()).isEqualTo("active"));
        soon().untilAsserted(() -> assertThat(chat.requests("/events")).extracting(it -> it.json().getString("data.names"))
                .containsExactly("[shop.banner]"));
        test(ofPlain).success();
        assertThat(chat.requests("/events").toString() + plain.requests("/events")).doesNotContain("proxy-authorization");

        // and a host that the proxy forbids, a wrong name and another authority are shown as such
        assertThat(test(add("https://forbidden.test/", "billing")).failure(1)).contains("has refused to connect");
        assertThat(test(add("https://wrong-name.test/", "billing")).failure(1)).contains("TLS handshake has failed");
        assertThat(test(add("https://partner.test/events", "partner")).failure(1)).contains("tls-configuration-name");

        // when that authority is added to the file, then the repeated test arrives without a restart
        Files.move(Files.writeString(company.file("both.crt"),
                Files.readString(authorities) + Files.readString(other.file("authority.crt"))), authorities,
                StandardCopyOption.ATOMIC_MOVE);
        soon().atMost(Cluster.START_TIMEOUT).until(() -> !partner.requests("/events").isEmpty());

        // and the command passes the same proxy with the same variable, and the log has no password
        assertThat(shell.run("http_proxy=" + proxy.url() + " no_proxy=10.0.0.0/8 RAFT_CONFIG_INSECURE=true "
                + "raft-config get shop.banner --app orders --store http://store.test").success()).contains("Sale");
        assertThat(store.logTails(1000)).contains("RAFTCFG05520").doesNotContain(CompanyProxy.PASSWORD, "RAFTCFG05403");
    }

    @Test
    void theAuthoritiesOfTheJvmAndOfTheDefaultConfigurationAreTrustedTogether() {
        // given
        shell.run("\"$JAVA_HOME\"/bin/keytool -importcert -noprompt -storepass changeit -keystore other/jvm.p12 "
                + "-file other/authority.crt").success();
        member.set(TRUST_STORE_OF_JVM, other.file("jvm.p12").toString());
        member.set(TRUST_STORE_OF_JVM + "Password", "changeit");
        member.set("quarkus.tls.trust-store.pem.certs", company.file("authority.crt").toString());
        member.set("https_proxy", proxy.url());

        // when
        store.start();

        // then
        test(add("https://chat.test/events", "orders")).success();
        test(add("https://partner.test/events", "orders")).success();
    }

    @Test
    void aPrivateAuthorityDoesNotRemoveTheClientCertificateOfTheJvm() throws IOException {
        chat.requireClientCertificate();
        company.server("store");
        member.set("javax.net.ssl.keyStore", company.file("store.p12").toString());
        member.set("javax.net.ssl.keyStorePassword", "changeit");
        member.set("https_proxy", proxy.url());
        useSettingsOfPage(company.file("authority.crt"));

        store.start();

        test(add("https://chat.test/events", "orders")).success();
    }

    @Test
    void aMistypedNameOfTheConfigurationStopsTheStart() throws IOException {
        useSettingsOfPage(company.file("authority.crt"));
        member.set("quarkus.raft-config.webhooks.tls-configuration-name", "compnay");

        member.start();

        soon().atMost(Cluster.START_TIMEOUT).until(() -> !member.isAlive());
        assertThat(member.logTail(100)).contains("Set quarkus.tls.compnay.trust-store.pem.certs");
    }

    private void useSettingsOfPage(Path authorities) throws IOException {
        Properties settings = new Properties();
        settings.load(new StringReader(
                StorePage.blocks("how-to/webhooks.md", "Use your company's proxy and certificate authority").get(1)));
        settings.stringPropertyNames().forEach(
                name -> member.set(name, settings.getProperty(name).replace("/certs/company-ca.crt", authorities.toString())));
    }

    private static WebhookReceiver receiver(@Nullable SSLContext tls) {
        return new WebhookReceiver(tls, exchange -> WebhookReceiver.respond(exchange, 204));
    }

    /** Returns its id. */
    private String add(String url, String application) {
        return shell.run("raft-config webhook add " + url + " --json --app " + application).json().path("id").asText();
    }

    private Shell.Run test(String id) {
        return shell.run("raft-config webhook test " + id);
    }

    private JsonNode listed(String application) {
        return shell.run("raft-config webhook list --json --app " + application).json().at("/webhooks/0");
    }
}
