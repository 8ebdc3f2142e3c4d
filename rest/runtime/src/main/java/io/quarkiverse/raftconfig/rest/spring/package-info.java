/**
 * What clients of Spring Cloud Config get. {@link PropertySources} builds the response, and {@link Dialect} writes names,
 * values
 * and lists as each client reads them.
 */
@NullMarked
package io.quarkiverse.raftconfig.rest.spring;

import org.jspecify.annotations.NullMarked;
