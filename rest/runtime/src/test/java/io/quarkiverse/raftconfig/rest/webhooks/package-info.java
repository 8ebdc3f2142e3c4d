@NullMarked
package io.quarkiverse.raftconfig.rest.webhooks;

import org.jspecify.annotations.NullMarked;
