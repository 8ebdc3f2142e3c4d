package io.quarkiverse.raftconfig.cli.terminal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The standard streams. Results go to {@code out}; errors, progress and questions go to {@code err}. Reports are escaped also
 * for a pipe, because that may end in a terminal.
 *
 * @param inputKind may take some milliseconds, like {@code outputKind}
 */
public record Terminal(InputStream in, PrintStream out, PrintWriter err, Keyboard keyboard, Supplier<StreamKind> inputKind,
        Supplier<StreamKind> outputKind) {

    /** Standard input may be a file without line breaks. */
    private static final int ANSWER_BYTES_MAX = 1024;

    public void print(List<String> lines) {
        write(joined(lines));
    }

    public void printJson(String json) {
        write(TerminalEscaping.json(json) + "\n");
    }

    /** Prints a value or a file. A file or a pipe gets it unchanged. */
    public void printDocument(String text) {
        String shown = TerminalEscaping.document(text.endsWith("\n") || text.isEmpty() ? text : text + "\n");
        write(!shown.equals(text) && outputKind.get() == StreamKind.TERMINAL ? shown : text);
    }

    public void printBytes(byte[] bytes) {
        out.writeBytes(bytes);
        out.flush();
    }

    public void note(List<String> lines) {
        err.append(joined(lines)).flush();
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
            for (; next >= 0 && next != '\n' && line.size() < ANSWER_BYTES_MAX; next = in.read()) {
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

    /** For a question after standard input was used for something else. Empty without a terminal. */
    public Optional<String> askAtKeyboard(String question) {
        return keyboard.ask(TerminalEscaping.line(question), false).map(String::strip);
    }

    private void write(String text) {
        printBytes(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String joined(List<String> lines) {
        return lines.stream().map(line -> TerminalEscaping.line(line) + "\n").collect(Collectors.joining());
    }
}
