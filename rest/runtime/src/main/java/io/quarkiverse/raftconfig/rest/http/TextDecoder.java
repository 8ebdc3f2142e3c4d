package io.quarkiverse.raftconfig.rest.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** Decodes text from clients. Editors on Windows and PowerShell begin it with a byte order mark, which names its encoding. */
public final class TextDecoder {

    private TextDecoder() {
    }

    /**
     * Uses the encoding of the byte order mark, which it removes, or else {@code declared}.
     *
     * @throws Problem if the text is invalid. It names the line
     */
    public static String decode(byte[] text, Charset declared) {
        ByteOrderMark mark = markOf(text);
        Charset charset = mark == null ? declared : Charset.forName(mark.getCharsetName());
        ByteBuffer bytes = ByteBuffer.wrap(text).position(mark == null ? 0 : mark.length());
        try {
            return charset.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException e) {
            // The decoder has stopped at the first invalid byte.
            throw invalid(charset, 1 + charset.decode(bytes.flip()).chars().filter(c -> c == '\n').count());
        }
    }

    /** As {@link #decode}, for a file of properties, which must not have NUL characters. */
    public static String decodeFile(byte[] file, Charset declared) {
        String text = decode(file, declared);
        if (text.indexOf('\0') >= 0) {
            throw Problem.invalid("body", ReasonCode.FILE_ENCODING.of("has NUL characters, so it is probably in UTF-16"));
        }
        return text;
    }

    private static @Nullable ByteOrderMark markOf(byte[] text) {
        try (BOMInputStream in = BOMInputStream.builder().setInputStream(new ByteArrayInputStream(text))
                .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE, ByteOrderMark.UTF_32LE,
                        ByteOrderMark.UTF_32BE)
                .get()) {
            return in.getBOM();
        } catch (IOException e) {
            throw new UncheckedIOException("reading text from memory", e);
        }
    }

    private static Problem invalid(Charset charset, long line) {
        String problem = "is not valid " + charset.name() + " text: see line " + line;
        CodedReason reason = charset.equals(StandardCharsets.UTF_8) ? ReasonCode.FILE_ENCODING.of(problem)
                : ReasonCode.FILE_SYNTAX.of(problem + ". Send it in the encoding that it declares");
        return Problem.invalid("body", reason.with("line", line));
    }
}
