package io.quarkiverse.raftconfig.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;

import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;

import io.quarkiverse.raftconfig.it.cluster.Cluster;
import io.quarkiverse.raftconfig.it.cluster.Replica;

/** A console that stays open while its cluster is replaced by a restored one. */
@Tag("browser")
class ConsoleRestoreIT {
    @RegisterExtension
    static final Console CONSOLE = new Console();

    @Test
    void anOpenConsoleShowsWhatWasRestored() throws Exception {
        try (Cluster cluster = Cluster.of(Path.of(System.getProperty("console.app")),
                Path.of(System.getProperty("console.directory"), "restored"), Nodes.JVM, 1)) {
            // given a backup, and a user who sees later changes
            cluster.start();
            Replica node = cluster.replicas().getFirst();
            put(node, "shop.banner", "From the backup");
            byte[] backup = send(node, "GET", "backup", new byte[0]);
            put(node, "shop.banner", "Lost");
            put(node, "lost.name", "Lost");
            Visitor alice = CONSOLE.visitor("alice", node, new Browser.NewContextOptions().setLocale("en-US"));
            alice.select("shop.banner");
            assertThat(alice.value()).hasValue("Lost");
            alice.value().fill("Begun before");

            // when the node starts with an empty store
            node.kill();
            node.wipe();
            cluster.start();

            // then the page shows that nothing is stored
            alice.sees("Someone has removed this property since you began.");

            // when the backup is restored, then the page shows it, and protects it from the change that was begun before
            Page other = alice.newTab("/raft-config/#/files");
            other.locator("input[type=file]").last().setInputFiles(new FilePayload("shop.backup", "", backup));
            other.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName("Restore").setExact(true)).click();
            alice.sees("From the backup");
            assertThat(alice.button("Save")).isDisabled();
            alice.button("Use their value").click();
            assertThat(alice.value()).hasValue("From the backup");
            alice.page().getByRole(AriaRole.SEARCHBOX).fill("lost.name");
            alice.sees("No property has all of these words.");
        }
    }

    private static void put(Replica node, String name, String value) {
        Assertions.assertThat(node.put(name, value, "Authorization", Nodes.credentials("alice")).isSuccess()).isTrue();
    }

    private static byte[] send(Replica node, String method, String path, byte[] body)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(node.uri().resolve("/raft-config/v1/" + path))
                .header("Authorization", Nodes.credentials("alice")).header("Content-Type", "application/octet-stream")
                .method(method, BodyPublishers.ofByteArray(body)).build();
        HttpResponse<byte[]> response = HttpClient.newHttpClient().send(request, BodyHandlers.ofByteArray());
        Assertions.assertThat(response.statusCode()).isEqualTo(200);
        return response.body();
    }
}
