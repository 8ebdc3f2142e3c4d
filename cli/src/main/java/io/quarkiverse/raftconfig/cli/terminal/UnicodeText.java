package io.quarkiverse.raftconfig.cli.terminal;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;

import org.yaml.snakeyaml.reader.UnicodeReader;

/** A text in UTF-8, or in UTF-16 after a byte order mark, as editors on Windows and PowerShell write it. */
public final class UnicodeText {

    private UnicodeText() {
    }

    /**
     * The text without its mark.
     *
     * @throws CharacterCodingException if it has invalid bytes or NUL characters, as most texts in other encodings do
     */
    public static String decode(byte[] bytes) throws IOException {
        try (Reader reader = new UnicodeReader(new ByteArrayInputStream(bytes))) {
            String text = reader.readAllAsString();
            if (text.indexOf('\0') >= 0) {
                throw new CharacterCodingException();
            }
            return text;
        }
    }
}
