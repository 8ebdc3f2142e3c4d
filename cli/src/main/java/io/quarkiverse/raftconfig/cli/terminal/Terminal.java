package io.quarkiverse.raftconfig.cli.terminal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The standard streams. Results go to {@code out}; errors, progress and questions go to {@code err}. Text is escaped also for a
 * pipe, because that may end in a terminal.
 */
public record Terminal(InputStream in, PrintWriter out, PrintWriter err, Keyboard keyboard) {

    public void print(List<String> lines) {
        write(out, lines);
    }

    public void printJson(String json) {
        out.append(TerminalEscaping.json(json)).append('\n').flush();
    }

    /** Prints a value or a file, which may have several lines. */
    public void printDocument(String text) {
        out.append(TerminalEscaping.document(text)).flush();
    }

    public void note(List<String> lines) {
        write(err, lines);
    }

    public void note(String line) {
        note(List.of(line));
    }

    /** Whether output was lost, for instance because the reader of a pipe has ended. */
    public boolean isClosed() {
        return out.checkError();
    }

    /** Reads the answer from standard input. Empty at its end. */
    public Optional<String> ask(String question) {
        err.append(TerminalEscaping.line(question)).flush();
        try {
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            int next = in.read();
            for (; next >= 0 && next != '\n'; next = in.read()) {
                line.write(next);
            }
            if (next < 0) {
                note("");
            }
            return next < 0 && line.size() == 0 ? Optional.empty() : Optional.of(line.toString(StandardCharsets.UTF_8).strip());
        } catch (IOException e) {
            throw new UncheckedIOException("reading standard input", e);
        }
    }

    private static void write(PrintWriter stream, List<String> lines) {
        lines.forEach(line -> stream.append(TerminalEscaping.line(line)).append('\n'));
        stream.flush();
    }
}
