package io.quarkiverse.raftconfig;

import java.nio.file.Path;
import java.util.List;

/** A second process with the classes of the tests. */
public final class OtherJvm {
    private OtherJvm() {
    }

    /** For a program that ends within seconds: the optimizing compiler would take more time than it saves. */
    public static ProcessBuilder of(Class<?> program, String... arguments) {
        ProcessBuilder process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"), program.getName());
        process.command().addAll(List.of(arguments));
        return process;
    }
}
