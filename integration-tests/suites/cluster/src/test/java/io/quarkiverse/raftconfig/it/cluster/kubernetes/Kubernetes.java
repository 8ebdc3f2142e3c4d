package io.quarkiverse.raftconfig.it.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.it.cluster.Orphans;

/**
 * A Kubernetes of one node, started by {@code integration-tests/kubernetes/cluster}. It has a network of its own, so commands
 * that reach it run there.
 */
final class Kubernetes implements AutoCloseable {
    private static final Path SCRIPT = Path.of("..", "..", "kubernetes", "cluster").toAbsolutePath().normalize();
    private static final List<String> TOOLS = List.of("micromamba", "apt-get", "dpkg", "nsenter", "openssl", "ip");

    private final Path directory;

    private Kubernetes(Path directory) {
        this.directory = directory;
    }

    /** Fails, with the reason, if something is missing. The first start downloads 2 GB. */
    static Kubernetes start(Path directory) {
        List<String> missing = TOOLS.stream().filter(tool -> Stream.of(System.getenv("PATH").split(":"))
                .noneMatch(it -> Files.isExecutable(Path.of(it, tool)))).toList();
        assertThat(missing).as("missing programs; these tests need Debian or Ubuntu").isEmpty();
        assertThat(System.getProperty("user.name")).as("these tests need root").isEqualTo("root");
        Kubernetes kubernetes = new Kubernetes(directory);
        kubernetes.script("down");
        try {
            kubernetes.script("up");
        } catch (RuntimeException | Error e) {
            kubernetes.close();
            throw e;
        }
        return kubernetes;
    }

    Path directory() {
        return directory;
    }

    /** Makes the images {@code name:1} and {@code name:2} from a directory {@code quarkus-app}. */
    void images(String name, Path application) {
        script("images", application.toString(), name);
    }

    /** As {@link #images}, from the module {@code store}, with the options and the archive of its Dockerfile. */
    void storeImages(String name, Path module) {
        script("store-images", module.toString(), name);
    }

    /** Makes the image {@code name:1-native} from the executable of the module {@code store}. */
    void nativeStoreImage(String name, Path module) {
        script("native-image", module.toString(), name);
    }

    /** Writes a file for kubectl. */
    Path file(String name, String content) {
        try {
            return Files.writeString(directory.resolve(name), content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The manifest that was generated in {@code target}, with an image of this Kubernetes. */
    Path generated(Path target, String image) throws IOException {
        return file("generated.yaml", Files.readString(target.resolve("kubernetes/kubernetes.yml"))
                .replaceAll("image: .*/shop:.*", "image: " + image)
                .replace("imagePullPolicy: Always", "imagePullPolicy: IfNotPresent"));
    }

    /** An overlay of Kustomize that renames all resources of {@code base}, a file or a directory in {@link #directory}. */
    Path withSuffix(Path base, String suffix) throws IOException {
        Path overlay = Files.createDirectories(directory.resolve("overlay"));
        Path resource = Files.isDirectory(base) ? base
                : Files.copy(base, overlay.resolve("base.yaml"), StandardCopyOption.REPLACE_EXISTING);
        Files.writeString(overlay.resolve("kustomization.yaml"),
                "nameSuffix: " + suffix + "\nresources: [" + overlay.relativize(resource) + "]\n");
        return overlay;
    }

    /** As a drain does. Fails if a disruption budget forbids it. */
    void evict(String namespace, String pod) {
        Path eviction = file("eviction.json",
                "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"" + pod + "\"}}");
        run("kubectl", "create", "--raw", "/api/v1/namespaces/" + namespace + "/pods/" + pod + "/eviction", "-f",
                eviction.toString());
    }

    /** Starts a class of the tests in the network of the cluster. It must need no library. */
    Process startJava(Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp",
                Path.of("target", "test-classes").toAbsolutePath().toString(), main.getName()));
        command.addAll(List.of(arguments));
        try {
            return Orphans
                    .watch(new ProcessBuilder(with("run", command)).redirectError(ProcessBuilder.Redirect.INHERIT).start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a command in the network of the cluster, and returns what it prints. */
    String run(String... command) {
        List<String> all = new ArrayList<>(List.of("run"));
        all.addAll(List.of(command));
        return script(all.toArray(String[]::new));
    }

    private String script(String... arguments) {
        try {
            Process process = new ProcessBuilder(with(arguments[0], List.of(arguments).subList(1, arguments.length)))
                    .redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.onExit().join().exitValue()).as("%s: %s", String.join(" ", arguments), output).isZero();
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> with(String command, List<String> arguments) {
        List<String> all = new ArrayList<>(List.of(SCRIPT.toString(), directory.toString(), command));
        all.addAll(arguments);
        return all;
    }

    /** Ends all of its processes. The downloads remain. */
    @Override
    public void close() {
        script("down");
    }
}
