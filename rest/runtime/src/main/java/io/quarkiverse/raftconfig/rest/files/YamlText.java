package io.quarkiverse.raftconfig.rest.files;

import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.Constant;

/**
 * Gives SnakeYAML's scanner a text that is in memory as a whole. The reader of SnakeYAML copies the current word or comment
 * again for each kilobyte of it, so its time grows with the square of their length, and each node keeps such a copy.
 * <p>
 * Positions count UTF-16 units instead of code points. The scanner only compares characters with those of YAML's syntax, and
 * none of these is a surrogate.
 */
final class YamlText extends StreamReader {
    private static final int[] NO_SNIPPET = {};
    private static final char BYTE_ORDER_MARK = '\ufeff';

    private final String text;
    private int index;
    private int line;
    private int column;

    /** @throws YAMLException if the text has a character that YAML does not allow */
    YamlText(String text) {
        super("");
        if (!isPrintable(text)) {
            throw new YAMLException("special characters are not allowed");
        }
        this.text = text;
    }

    @Override
    public Mark getMark() {
        return new Mark("file", index, line, column, NO_SNIPPET, 0);
    }

    @Override
    public void forward(int length) {
        for (int i = 0; i < length && index < text.length(); i++) {
            char c = text.charAt(index++);
            if (Constant.LINEBR.has(c) || (c == '\r' && index < text.length() && peek() != '\n')) {
                line++;
                column = 0;
            } else if (c != BYTE_ORDER_MARK) {
                column++;
            }
        }
    }

    @Override
    public int peek() {
        return peek(0);
    }

    @Override
    public int peek(int ahead) {
        return ahead < text.length() - index ? text.charAt(index + ahead) : '\0';
    }

    @Override
    public String prefix(int length) {
        return text.substring(index, index + Math.min(length, text.length() - index));
    }

    /** The scanner calls this only for text within a line. */
    @Override
    public String prefixForward(int length) {
        String prefix = prefix(length);
        index += prefix.length();
        column += prefix.length();
        return prefix;
    }

    @Override
    public int getIndex() {
        return index;
    }

    @Override
    public int getLine() {
        return line;
    }

    @Override
    public int getColumn() {
        return column;
    }
}
