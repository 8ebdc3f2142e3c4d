/** A service that answers HTTP requests, and consumes messages from Kafka. */
@NullMarked
package io.quarkiverse.raftconfig.it.kafka;

import org.jspecify.annotations.NullMarked;
