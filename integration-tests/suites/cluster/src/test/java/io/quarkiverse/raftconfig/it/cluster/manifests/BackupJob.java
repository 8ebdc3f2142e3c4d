package io.quarkiverse.raftconfig.it.cluster.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;

/** The nightly job of {@code k8s/backup.yaml}, as a process of this machine. */
final class BackupJob {
    private BackupJob() {
    }

    /** What a run has returned and printed. */
    record Run(int exitCode, String output) {
    }

    /**
     * Runs the job once.
     *
     * @param url of the backup
     * @param variables what the job gets from its manifest and its Kubernetes Secret, and {@code http_proxy}
     */
    static Run run(String url, Path directory, Map<String, String> variables) throws IOException {
        Container job = Manifests.one(CronJob.class, "shop-backup").getSpec().getJobTemplate().getSpec().getTemplate().getSpec()
                .getContainers().getFirst();
        assertThat(job.getEnv()).extracting(it -> it.getName())
                .containsAll(variables.keySet().stream().filter(it -> it.startsWith("BACKUP_")).toList())
                .contains("BACKUP_URL", "BACKUP_DIRECTORY");
        ProcessBuilder builder = new ProcessBuilder(job.getCommand()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(it -> it.matches("(?i).*_proxy"));
        builder.environment().putAll(variables);
        builder.environment().put("BACKUP_URL", url);
        builder.environment().put("BACKUP_DIRECTORY", directory.toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(process.onExit().join().exitValue(), output);
    }
}
