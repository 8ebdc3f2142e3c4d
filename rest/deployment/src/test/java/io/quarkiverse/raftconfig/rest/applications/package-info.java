/** Tests of what the HTTP API knows about an application: its schema, the checks of its values, and when it uses them. */
@NullMarked
package io.quarkiverse.raftconfig.rest.applications;

import org.jspecify.annotations.NullMarked;
