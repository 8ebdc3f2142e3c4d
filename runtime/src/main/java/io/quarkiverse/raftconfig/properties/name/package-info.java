/**
 * Property names: their parts ({@link ParsedName}), what is a valid name, and which names are protected, secret, or must be
 * tried or approved. Start reading at {@link NameRules}.
 */
@NullMarked
package io.quarkiverse.raftconfig.properties.name;

import org.jspecify.annotations.NullMarked;
