/** Tests of the OpenAPI document of an application. */
@NullMarked
package io.quarkiverse.raftconfig.rest.openapi;

import org.jspecify.annotations.NullMarked;
