package io.quarkiverse.raftconfig.cluster.wire.tls;

import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/** Why TLS ended a connection, for people: without addresses, and with "it" for the other end. */
public final class TlsFailure {
    public static final String IN_PLAIN_TEXT = "it speaks without TLS, which this node requires. Give all nodes the same "
            + "quarkus.raft-config.peer.secret, or certificates";
    /** What a node without TLS sees of a node that requires it. */
    public static final String UNANSWERED = "it closed the connection without an answer. If it requires TLS, this node needs the same "
            + "quarkus.raft-config.peer.secret, or a certificate";

    private static final Pattern ALERT = Pattern.compile("Received fatal alert: (\\w+)");

    private TlsFailure() {
    }

    /** Null if the connection only broke. */
    public static @Nullable String words(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String words = ofOne(cause);
            if (words != null) {
                return words;
            }
        }
        return null;
    }

    private static @Nullable String ofOne(Throwable cause) {
        if (TlsContexts.wasAnsweredInPlainText(cause)) {
            return IN_PLAIN_TEXT;
        } else if (cause instanceof CertificateException) {
            return ofCertificate(cause);
        }
        String message = String.valueOf(cause.getMessage());
        Matcher alert = ALERT.matcher(message);
        if (alert.find()) {
            return ofAlert(alert.group(1).toLowerCase(Locale.ROOT));
        }
        return message.contains("Empty client certificate chain") ? "it shows no certificate" : null;
    }

    /** This end has rejected the certificate of the other. */
    private static String ofCertificate(Throwable rejection) {
        for (Throwable cause = rejection; cause != null; cause = cause.getCause()) {
            Object reason = cause instanceof CertPathValidatorException invalid ? invalid.getReason() : null;
            if (cause instanceof CertificateExpiredException || reason == CertPathValidatorException.BasicReason.EXPIRED) {
                return "its certificate has expired";
            } else if (cause instanceof CertificateNotYetValidException
                    || reason == CertPathValidatorException.BasicReason.NOT_YET_VALID) {
                return "its certificate is not valid yet: compare the clocks of the nodes";
            }
        }
        return "its certificate is not from an authority that this node trusts. All nodes need the same "
                + "quarkus.raft-config.peer.secret, or certificates of one authority";
    }

    /** The other end has ended the connection: RFC 8446, 6.2. */
    private static String ofAlert(String alert) {
        return switch (alert) {
            case "certificate_expired" -> "it rejects the certificate of this node, which has expired";
            case "certificate_required" -> "it requires a certificate, and this node has none";
            case "no_application_protocol" ->
                "it speaks another protocol. Perhaps the address leads to another port of the node";
            case "bad_certificate", "unsupported_certificate", "certificate_revoked", "certificate_unknown", "unknown_ca",
                    "access_denied", "decrypt_error" ->
                "it rejects the certificate of this node. Both need the same quarkus.raft-config.peer.secret, or valid "
                        + "certificates of one authority";
            default -> "it ended the TLS handshake (" + alert + ")";
        };
    }
}
