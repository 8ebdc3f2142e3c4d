package io.quarkiverse.raftconfig.cli.terminal;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Editors on Windows and PowerShell begin a text with this mark, which names its encoding. */
public final class ByteOrderMark {
    /** The native executable has only the standard charsets. */
    private static final List<Charset> ENCODINGS = List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE,
            StandardCharsets.UTF_16BE);

    private ByteOrderMark() {
    }

    /**
     * The text in UTF-8, without the mark. A text without a mark is unchanged, whatever its encoding.
     *
     * @throws CharacterCodingException if the text is not in the encoding of its mark, or in an unknown one
     */
    public static byte[] toUtf8(byte[] text) throws CharacterCodingException {
        byte[] utf8 = text;
        for (Charset encoding : ENCODINGS) {
            byte[] mark = "\uFEFF".getBytes(encoding);
            if (text.length >= mark.length && Arrays.equals(text, 0, mark.length, mark, 0, mark.length)) {
                byte[] rest = Arrays.copyOfRange(text, mark.length, text.length);
                utf8 = encoding.equals(StandardCharsets.UTF_8) ? rest
                        : encoding.newDecoder().decode(ByteBuffer.wrap(rest)).toString().getBytes(StandardCharsets.UTF_8);
            }
        }
        // UTF-16 without a mark has zeros, and so has UTF-32.
        if (text.length % 2 == 0 && new String(utf8, StandardCharsets.ISO_8859_1).indexOf(0) >= 0) {
            throw new CharacterCodingException();
        }
        return utf8;
    }
}
