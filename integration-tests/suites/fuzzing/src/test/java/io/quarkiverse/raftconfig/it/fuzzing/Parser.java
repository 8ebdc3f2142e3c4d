package io.quarkiverse.raftconfig.it.fuzzing;

import java.util.List;

/** Code of the product that reads input from others. */
public interface Parser {

    /** Reads {@code input}, and uses the result. Returns if the input is rejected in the way that the code promises. */
    void read(byte[] input);

    /**
     * Inputs that get far into the code. A format that has lengths and counts can't be enlarged by repeating its bytes, so
     * the seeds have parameters.
     *
     * @param text for the places where the format has a name or a value
     * @param count of the elements in its lists
     */
    List<byte[]> seeds(String text, int count);
}
