package io.quarkiverse.raftconfig.properties.state;

/** Lets the tests of other packages look into the steps of a {@link DeltaEncoder}. */
public final class DeltaSteps {

    private DeltaSteps() {
    }

    /** Whether {@code part} begins a step without changes. */
    public static boolean isEmpty(byte[] part) {
        return part.length > 1 && part[0] == DeltaEncoder.VERSION_WITH_GAPS && part[1] == DeltaEncoder.EMPTY;
    }
}
