/**
 * Generated inputs for all code that reads what others send. Each input must give a result or a rejection, at a cost in
 * proportion to its size. Start reading at {@code Target}. Two parsers are in the packages of the product whose classes they
 * need.
 */
@NullMarked
package io.quarkiverse.raftconfig.it.fuzzing;

import org.jspecify.annotations.NullMarked;
