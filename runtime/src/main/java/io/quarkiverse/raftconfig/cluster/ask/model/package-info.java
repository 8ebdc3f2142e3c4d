/**
 * What applications are asked and what they answer, as immutable records. Start reading at {@link Inquiry}.
 * <ul>
 * <li>A {@link Build} gets an {@link Inquiry}. It answers with a {@link Verdict}, which has a {@link Finding} for each name, or
 * with a {@link Description} of what it declares.
 * <li>{@link Verdicts} has the answers of all builds about one write.
 * <li>{@link Instances} and {@link Caveats} are what the instances of a build report without being asked.
 * </ul>
 * These records travel between nodes, and {@link ApplicationCodec} has their bytes. No answer has the value of a property.
 * {@code cluster.follow} puts them into frames, so this package is as pure as that one, and {@code ArchitectureTest} keeps it
 * so.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.ask.model;

import org.jspecify.annotations.NullMarked;
