package io.quarkiverse.raftconfig.cluster.wire.tls;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.CRC32C;

/** The text of a token: a prefix, then its content and a checksum in Base64. The checksum finds mistakes in copies. */
final class TokenText {

    private TokenText() {
    }

    /** @param prefix for people who find a token somewhere, and for programs that look for secrets */
    static String of(String prefix, byte[] content) {
        ByteBuffer all = ByteBuffer.allocate(content.length + Integer.BYTES).put(content).putInt(checksum(content));
        return prefix + Base64.getUrlEncoder().withoutPadding().encodeToString(all.array());
    }

    /**
     * @param text white space at its ends is ignored
     * @throws IllegalArgumentException if it is no token; the message continues "the token", and does not contain it
     */
    static byte[] content(String prefix, String text) {
        String stripped = text.strip();
        if (!stripped.startsWith(prefix)) {
            throw new IllegalArgumentException(
                    "does not begin with " + ApplicationToken.PREFIX + " or " + SharedFollowerToken.PREFIX);
        }
        byte[] all;
        try {
            all = Base64.getUrlDecoder().decode(stripped.substring(prefix.length()));
        } catch (IllegalArgumentException e) {
            throw damaged();
        }
        byte[] content = Arrays.copyOf(all, Math.max(0, all.length - Integer.BYTES));
        if (content.length == 0 || ByteBuffer.wrap(all).getInt(content.length) != checksum(content)) {
            throw damaged();
        }
        return content;
    }

    static IllegalArgumentException damaged() {
        return new IllegalArgumentException("was changed or cut off when it was copied");
    }

    private static int checksum(byte[] content) {
        CRC32C checksum = new CRC32C();
        checksum.update(content);
        return (int) checksum.getValue();
    }
}
