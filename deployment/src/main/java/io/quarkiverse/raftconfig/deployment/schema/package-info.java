/**
 * Lists the properties that the application declares, and the settings of other extensions that can be stored. Start reading
 * at {@link SchemaProcessor}.
 */
@NullMarked
package io.quarkiverse.raftconfig.deployment.schema;

import org.jspecify.annotations.NullMarked;
