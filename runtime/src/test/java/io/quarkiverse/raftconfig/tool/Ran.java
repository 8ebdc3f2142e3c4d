package io.quarkiverse.raftconfig.tool;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** One run of the tool in this process. */
record Ran(int code, String out, String err) {
    static Ran of(String... args) {
        return with(Map.of(), args);
    }

    /** @param environment variables, by name */
    static Ran with(Map<String, String> environment, String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = RaftConfigTool.run(args, null, environment, new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Ran(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** With every run of blanks as one. */
    String words() {
        return out.replaceAll("\\s+", " ");
    }
}
