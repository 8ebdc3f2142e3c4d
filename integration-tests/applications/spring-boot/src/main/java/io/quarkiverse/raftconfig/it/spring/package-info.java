/** An application of Spring Boot, with the class that {@code docs/how-to/other-applications.md} shows. */
package io.quarkiverse.raftconfig.it.spring;
