/** Tests of the routes for clients of Spring Cloud Config. */
@NullMarked
package io.quarkiverse.raftconfig.rest.spring;

import org.jspecify.annotations.NullMarked;
