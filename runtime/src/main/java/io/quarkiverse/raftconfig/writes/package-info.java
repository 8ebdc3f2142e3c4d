/**
 * Group 5 of 6: the way of every write, from what its caller means to the command in the log. Each of these packages uses only
 * those before it:
 * <ul>
 * <li>{@code call} calls the node from the threads of the application;
 * <li>{@code model} says what a write is;
 * <li>{@code rules} checks it;
 * <li>{@code kinds} has one class for each operation, such as an undo;
 * <li>{@code steps} takes a write through all that. Start reading at its {@code Writer};
 * <li>this package has the writes that no client of this node makes: those of plans and of followers. It also has tokens, which
 * are stored like properties, but have rules of their own;
 * <li>{@code client} has the Java API.
 * </ul>
 */
@NullMarked
package io.quarkiverse.raftconfig.writes;

import org.jspecify.annotations.NullMarked;
