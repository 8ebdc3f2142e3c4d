package io.quarkiverse.raftconfig.source;

import java.util.function.Predicate;

/**
 * A live value, bean or setting that keeps earlier values, because it can't use the present ones.
 *
 * @param description for operators, without values
 * @param rejects true for the names, without profiles, whose present values it does not use
 */
public record StalePlace(String description, Predicate<String> rejects) {
}
