package io.quarkiverse.raftconfig.cluster.wire.tls;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Writes the parts of DER (X.690) that a certificate needs. Java can read certificates, but has no API to create them. */
final class DerWriter {
    static final int BOOLEAN = 0x01;
    static final int INTEGER = 0x02;
    static final int BIT_STRING = 0x03;
    static final int OCTET_STRING = 0x04;
    static final int UTF8_STRING = 0x0c;
    static final int GENERALIZED_TIME = 0x18;
    static final int SEQUENCE = 0x30;
    static final int SET = 0x31;

    private static final int OBJECT_IDENTIFIER = 0x06;
    private static final int LENGTH_OF_ONE_BYTE = 0x81;
    private static final int LENGTH_OF_TWO_BYTES = 0x82;

    private DerWriter() {
    }

    /** One element; {@code parts} are its content, at most 65535 bytes. */
    static byte[] of(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        int length = content.size();
        ByteArrayOutputStream out = new ByteArrayOutputStream(length + 4);
        out.write(tag);
        if (length > 0xff) {
            out.write(LENGTH_OF_TWO_BYTES);
            out.write(length >> 8);
        } else if (length > 0x7f) {
            out.write(LENGTH_OF_ONE_BYTE);
        }
        out.write(length);
        out.writeBytes(content.toByteArray());
        return out.toByteArray();
    }

    static byte[] text(int tag, String text) {
        return of(tag, text.getBytes(StandardCharsets.UTF_8));
    }

    static byte[] yes() {
        return of(BOOLEAN, new byte[] { -1 });
    }

    /** @param encoded the arcs, as X.690 8.19 encodes them */
    static byte[] objectIdentifier(int... encoded) {
        byte[] content = new byte[encoded.length];
        for (int i = 0; i < encoded.length; i++) {
            content[i] = (byte) encoded[i];
        }
        return of(OBJECT_IDENTIFIER, content);
    }
}
