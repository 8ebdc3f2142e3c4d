/**
 * TLS between nodes: what a node presents, and whom it trusts. {@link PeerTls} chooses between {@link SecretCredentials}, which
 * come from a shared secret, and {@link FileCredentials}. {@link TlsContexts} secures a connection with them.
 */
@NullMarked
package io.quarkiverse.raftconfig.cluster.wire.tls;

import org.jspecify.annotations.NullMarked;
