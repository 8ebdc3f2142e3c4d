package io.quarkiverse.raftconfig.cli.terminal;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Editors on Windows and PowerShell begin a text with this mark, which names its encoding. The store reads it likewise. */
public final class ByteOrderMark {
    /** UTF-32 comes first, because one of its marks begins like one of UTF-16. */
    private static final List<String> ENCODINGS = List.of("UTF-32LE", "UTF-32BE", "UTF-8", "UTF-16LE", "UTF-16BE");

    private ByteOrderMark() {
    }

    /**
     * The text in UTF-8, without the mark. A text without a mark is unchanged, whatever its encoding.
     *
     * @throws CharacterCodingException if the text is not in the encoding of its mark, or is in UTF-16 and has none
     */
    public static byte[] toUtf8(byte[] text) throws CharacterCodingException {
        for (String name : ENCODINGS) {
            Charset encoding = Charset.forName(name);
            byte[] mark = "\uFEFF".getBytes(encoding);
            if (text.length >= mark.length && Arrays.equals(text, 0, mark.length, mark, 0, mark.length)) {
                byte[] rest = Arrays.copyOfRange(text, mark.length, text.length);
                return encoding.equals(StandardCharsets.UTF_8) ? rest
                        : encoding.newDecoder().decode(ByteBuffer.wrap(rest)).toString().getBytes(StandardCharsets.UTF_8);
            }
        }
        if (text.length % 2 == 0 && IntStream.range(0, text.length).anyMatch(i -> text[i] == 0)) {
            throw new CharacterCodingException();
        }
        return text;
    }
}
