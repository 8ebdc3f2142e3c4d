package io.quarkiverse.raftconfig.it.fuzzing;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Makes the inputs of one target from a seed. Unlike Jazzer, it also makes large and repetitive ones. */
final class InputGenerator {

    /** The pieces of which long names and values are made. */
    private static final List<String> PIECES = List.of("[0]", "[", ".a", "a", " ", "\"", "%a.", "\\", "1", "{", "=", "aKey-");

    private static final String SIGNS = "{}[]\"'\\:,.=#%$&*!|<>-+ \n\t\0019";

    private final Target target;
    private final List<byte[]> samples;
    private final Random random;

    /** @param samples the inputs to change */
    InputGenerator(Target target, List<byte[]> samples, long seed) {
        this.target = target;
        this.samples = samples;
        this.random = new Random(seed);
    }

    /** A sample with a few changes. */
    byte[] mutated() {
        byte[] input = any(samples);
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            int at = random.nextInt(input.length + 1);
            byte[] inserted = switch (random.nextInt(4)) {
                case 0 -> new byte[] { (byte) random.nextInt() };
                case 1 -> new byte[] { (byte) SIGNS.charAt(random.nextInt(SIGNS.length())) };
                case 2 -> slice(any(samples));
                default -> new byte[0];
            };
            // Mostly in place of as many bytes, so that the lengths in a binary format stay right.
            int removed = random.nextInt(4) > 0 ? inserted.length : random.nextInt(8);
            input = replaced(input, at, Math.min(input.length, at + removed), inserted);
        }
        return input;
    }

    /** An input of up to about {@code size} bytes. */
    byte[] large(int size) {
        String piece = any(PIECES);
        return switch (random.nextInt(5)) {
            case 0 -> any(target.parser.seeds("a" + piece.repeat(size / 4 / piece.length()), 1));
            case 1 -> any(target.parser.seeds("a" + piece.repeat(random.nextInt(4)), size / 32));
            case 2 -> nested(any(samples), size);
            default -> repeated(any(samples), size);
        };
    }

    /** Repeats some bytes, or the line around them. */
    private byte[] repeated(byte[] sample, int size) {
        int from = random.nextInt(sample.length + 1);
        int to = Math.min(sample.length, from + 1 + random.nextInt(random.nextBoolean() ? 3 : 30));
        if (random.nextInt(3) == 0) {
            String text = new String(sample, StandardCharsets.ISO_8859_1);
            to = Math.max(to, text.indexOf('\n', from) + 1);
            from = text.lastIndexOf('\n', from - 1) + 1;
        }
        return replaced(sample, from, to, times(Arrays.copyOfRange(sample, from, to), size / Math.max(1, to - from)));
    }

    /** Repeats what is on both sides of a place equally often, such as the brackets around a value. */
    private byte[] nested(byte[] sample, int size) {
        int[] cuts = random.ints(4, 0, sample.length + 1).sorted().toArray();
        int count = size / Math.max(1, cuts[1] - cuts[0] + cuts[3] - cuts[2]);
        byte[] closed = replaced(sample, cuts[2], cuts[3], times(Arrays.copyOfRange(sample, cuts[2], cuts[3]), count));
        return replaced(closed, cuts[0], cuts[1], times(Arrays.copyOfRange(sample, cuts[0], cuts[1]), count));
    }

    private byte[] slice(byte[] sample) {
        int from = random.nextInt(sample.length + 1);
        return Arrays.copyOfRange(sample, from, Math.min(sample.length, from + random.nextInt(30)));
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private static byte[] times(byte[] piece, int count) {
        ByteBuffer all = ByteBuffer.allocate(piece.length * count);
        while (all.hasRemaining()) {
            all.put(piece);
        }
        return all.array();
    }

    private static byte[] replaced(byte[] input, int from, int to, byte[] inserted) {
        return ByteBuffer.allocate(input.length - (to - from) + inserted.length).put(input, 0, from).put(inserted)
                .put(input, to, input.length - to).array();
    }
}
