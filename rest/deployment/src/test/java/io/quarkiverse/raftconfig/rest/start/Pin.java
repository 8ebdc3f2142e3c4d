package io.quarkiverse.raftconfig.rest.start;

/** A type of an application, which SmallRye Config converts by its factory method. */
public record Pin(int digits) {
    public static Pin of(String text) {
        return new Pin(Integer.parseInt(text));
    }
}
