/**
 * What clients of Spring Cloud Config get. {@link PropertySources} builds the response, and {@link ClientDialect} writes it as
 * each client reads it.
 */
@NullMarked
package io.quarkiverse.raftconfig.rest.spring;

import org.jspecify.annotations.NullMarked;
