package io.quarkiverse.raftconfig.it.cluster.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.quarkiverse.raftconfig.it.cluster.fixtures.Shell;

/** The Job of the chart and {@code k8s/store/secrets}. In place of Kubernetes, each Secret is a file. */
@Tag("processes")
class SecretsScriptsIT {
    private static final String KUBERNETES = """
            kubectl() {
              case "$*" in
                *'get secret'*) [ ! -e "$5" ] || echo "$5" ;;
                *'create secret'*) cat > "$6" ;;
              esac
            }
            export -f kubectl
            cd() { touch namespace token; }
            curl() {
              case "${!#}" in
                */secrets) body=$(cat); name=$(cut -d '"' -f 6 <<< "$body")
                  if [ -e "$name" ]; then echo 409; else echo "$body" > "$name"; echo 201; fi ;;
                *) if [ -e "$(basename "${!#}")" ]; then echo 200; else echo 404; fi ;;
              esac
            }
            """;

    static List<Named<String>> scripts() throws IOException {
        String template = Files.readString(Manifests.DIRECTORY.resolve("chart/templates/secrets.yaml"));
        String ofJob = template.substring(template.indexOf("cd /var/run"), template.lastIndexOf("{{- end }}"));
        return List.of(Named.of("chart", KUBERNETES + ofJob.replace("{{ $name }}", "raft-config")),
                Named.of("script", KUBERNETES + "'" + Manifests.DIRECTORY.resolve("store/secrets") + "'"));
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void anExistingStoreGetsNoOtherPeerSecret(String script, @TempDir Path secrets) throws IOException {
        // given a store whose passwords were chosen before the installation, and whose peer secret was deleted later
        Shell shell = new Shell(secrets);
        Path peers = secrets.resolve("raft-config-peers");
        Files.writeString(secrets.resolve("raft-config-env"), "chosen");
        shell.run(script).success();
        Files.delete(peers);

        // when the script runs again, then it fails
        assertThat(shell.run(script).failure(1)).contains("raft-config-peers is missing");
        assertThat(peers).doesNotExist();

        // until somebody has put one back
        Files.writeString(peers, "copy");
        shell.run(script).success();
        assertThat(peers).hasContent("copy");
    }
}
