package io.quarkiverse.raftconfig.rest.http;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** Decodes text from clients. Editors save it in different encodings. */
public final class TextDecoder {

    /** Editors on Windows and PowerShell write this at the beginning of a file. */
    private static final String BYTE_ORDER_MARK = "\ufeff";
    /** UTF-32 comes first, because its marks begin like those of UTF-16. */
    private static final List<Map.Entry<Charset, byte[]>> MARKS = Stream
            .of("UTF-32LE", "UTF-32BE", "UTF-8", "UTF-16LE", "UTF-16BE")
            .map(Charset::forName).map(charset -> Map.entry(charset, BYTE_ORDER_MARK.getBytes(charset))).toList();
    /** The JDK replaces invalid bytes with this. */
    private static final char REPLACEMENT = '\ufffd';

    private TextDecoder() {
    }

    /**
     * Uses the encoding of the byte order mark, which it removes, or else {@code declared}. If the text is invalid, the
     * problem names the line.
     */
    public static String decode(byte[] text, Charset declared) {
        for (Map.Entry<Charset, byte[]> marked : MARKS) {
            byte[] mark = marked.getValue();
            if (text.length >= mark.length && Arrays.equals(text, 0, mark.length, mark, 0, mark.length)) {
                return decodeAll(Arrays.copyOfRange(text, mark.length, text.length), marked.getKey());
            }
        }
        return decodeAll(text, declared);
    }

    /**
     * Reads a file of properties. Invalid bytes are accepted in comments: Quarkus reads such files too, and old files have
     * comments in ISO-8859-1.
     *
     * @param reader returns the content for the text of the file. Its {@code toString} must have all names and values
     * @throws Problem as {@link #decode} if a name or value has invalid bytes; also if the text has NUL characters, because
     *         UTF-16 without a byte order mark looks like that
     */
    public static <T> T readFile(byte[] file, Charset declared, Function<String, T> reader) {
        String text;
        try {
            text = decode(file, declared);
        } catch (Problem invalid) {
            return readWithoutComments(new String(file, declared), invalid, reader);
        }
        if (text.indexOf('\0') >= 0) {
            throw Problem.invalid("body", ReasonCode.FILE_ENCODING.of("has NUL characters, so it is probably in UTF-16"));
        }
        return reader.apply(text);
    }

    private static <T> T readWithoutComments(String text, Problem invalid, Function<String, T> reader) {
        T values;
        try {
            values = reader.apply(text);
        } catch (Problem e) {
            throw invalid;
        }
        if (String.valueOf(values).indexOf(REPLACEMENT) >= 0 || text.indexOf('\0') >= 0) {
            throw invalid;
        }
        return values;
    }

    private static String decodeAll(byte[] text, Charset charset) {
        // A decoder needs two more copies of the text, and is only needed to find invalid bytes.
        String lenient = new String(text, charset);
        return lenient.indexOf(REPLACEMENT) < 0 ? lenient : decodeStrictly(text, charset);
    }

    private static String decodeStrictly(byte[] text, Charset charset) {
        CharsetDecoder decoder = charset.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(text);
        CharBuffer out = CharBuffer.allocate((int) Math.ceil(text.length * (double) decoder.maxCharsPerByte()));
        CoderResult result = decoder.decode(in, out, true);
        if (!result.isError()) {
            result = decoder.flush(out);
        }
        String decoded = out.flip().toString();
        if (result.isError()) {
            long line = 1 + decoded.chars().filter(c -> c == '\n').count();
            String problem = "is not valid " + charset.name() + " text: see line " + line;
            CodedReason reason = charset.equals(StandardCharsets.UTF_8) ? ReasonCode.FILE_ENCODING.of(problem)
                    : ReasonCode.FILE_SYNTAX.of(problem + ". Send it in the encoding that it declares");
            throw Problem.invalid("body", reason.with("line", line));
        }
        return decoded;
    }
}
