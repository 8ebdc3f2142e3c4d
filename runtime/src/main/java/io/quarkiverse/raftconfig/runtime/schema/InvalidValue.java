package io.quarkiverse.raftconfig.runtime.schema;

/**
 * Thrown by a converter of an extension to say why it rejects a value. The writer gets the message, unlike that of any other
 * exception of a converter.
 */
public final class InvalidValue extends IllegalArgumentException {
    /** @param problem continues a sentence that begins with the name of the property. It must not quote the value */
    public InvalidValue(String problem) {
        super(problem);
    }
}
