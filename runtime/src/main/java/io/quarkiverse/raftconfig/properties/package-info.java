/**
 * Group 2 of 6: what is replicated. Start reading at {@code state.ConfigState}, which applies one command.
 * <ul>
 * <li>{@code state} has the properties with their history, plans and proposals;
 * <li>{@code command} has the commands that change them, and {@code bytes} reads and writes the fields of both;
 * <li>{@code name} parses names, and knows which are protected or secret;
 * <li>{@code secrets} derives keys and encrypts values.
 * </ul>
 * Nothing here knows a node, a network or Quarkus.
 */
@NullMarked
package io.quarkiverse.raftconfig.properties;

import org.jspecify.annotations.NullMarked;
