package io.quarkiverse.raftconfig.raft;

import java.util.Arrays;

/** An immutable byte array, which the algorithm carries and never reads. */
public final class Bytes {
    public static final Bytes EMPTY = new Bytes(new byte[0]);

    private final byte[] bytes;

    private Bytes(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Takes ownership of {@code bytes} without a copy: the caller must not change the array afterwards. */
    public static Bytes wrap(byte[] bytes) {
        return bytes.length == 0 ? EMPTY : new Bytes(bytes);
    }

    public static Bytes copyOf(byte[] bytes, int start, int length) {
        return wrap(Arrays.copyOfRange(bytes, start, start + length));
    }

    public int length() {
        return bytes.length;
    }

    /** Copies all bytes into {@code target}, from {@code start} on. */
    public void copyTo(byte[] target, int start) {
        System.arraycopy(bytes, 0, target, start, bytes.length);
    }

    public byte[] toArray() {
        return bytes.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes that && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** The length only: the bytes may be a secret. */
    @Override
    public String toString() {
        return bytes.length + " bytes";
    }
}
