package io.quarkiverse.raftconfig.rest.http;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;

import org.jspecify.annotations.Nullable;

/** Reads {@code Accept} and {@code Content-Type}. */
public final class MediaTypes {
    public static final MediaType JSON = MediaType.APPLICATION_JSON_TYPE;
    public static final MediaType TEXT = MediaType.TEXT_PLAIN_TYPE;
    public static final MediaType OCTETS = MediaType.APPLICATION_OCTET_STREAM_TYPE;
    public static final MediaType EVENTS = MediaType.SERVER_SENT_EVENTS_TYPE;
    public static final MediaType YAML = new MediaType("application", "yaml");
    public static final MediaType MERGE_PATCH = new MediaType("application", "merge-patch+json");

    private MediaTypes() {
    }

    /**
     * The offered type that the client prefers; among equals, the first. The most specific range that includes a type decides
     * (RFC 9110, section 12.5.1), so a client can accept all types except one.
     *
     * @throws Problem if the client accepts none of them
     */
    public static MediaType accepted(HttpHeaders headers, MediaType... offered) {
        String accept = headers.getHeaderString(HttpHeaders.ACCEPT);
        if (accept == null || accept.equals(MediaType.WILDCARD)) {
            return offered[0];
        }
        List<MediaType> ranges = ranges(headers);
        if (ranges == null) {
            throw Problem.invalid("Accept", "must be a list of media types");
        }
        // The ranges are sorted: the best quality first, and among equals the most specific.
        return Stream.of(offered).filter(it -> isAccepted(ranges, it))
                .min(Comparator.comparingInt(it -> ranges.indexOf(range(ranges, it).orElseThrow())))
                .orElseThrow(() -> Problem.notAcceptable(names(offered)));
    }

    static boolean isAccepted(HttpHeaders headers, MediaType type) {
        List<MediaType> ranges = ranges(headers);
        return ranges != null && isAccepted(ranges, type);
    }

    private static boolean isAccepted(List<MediaType> ranges, MediaType type) {
        return range(ranges, type).filter(range -> !refuses(range)).isPresent();
    }

    /** Null if the header is invalid. */
    private static @Nullable List<MediaType> ranges(HttpHeaders headers) {
        try {
            return headers.getAcceptableMediaTypes();
        } catch (IllegalArgumentException | WebApplicationException e) {
            return null;
        }
    }

    private static Optional<MediaType> range(List<MediaType> ranges, MediaType type) {
        return ranges.stream().filter(type::isCompatible)
                .min(Comparator.comparing(MediaType::isWildcardType).thenComparing(MediaType::isWildcardSubtype));
    }

    /** The type of the body, which must be one of {@code supported}. */
    public static MediaType sent(HttpHeaders headers, MediaType... supported) {
        MediaType sent = contentType(headers);
        return Stream.of(supported).filter(it -> sent != null && sent.getType().equalsIgnoreCase(it.getType())
                && sent.getSubtype().equalsIgnoreCase(it.getSubtype())).findFirst()
                .orElseThrow(() -> Problem.unsupported(names(supported)));
    }

    /** The charset of a text body; UTF-8 by default. Not for JSON, which is always UTF-8 (RFC 8259 §11). */
    public static Charset charset(HttpHeaders headers) {
        MediaType sent = contentType(headers);
        String name = sent == null ? null : sent.getParameters().get("charset");
        try {
            return name == null ? StandardCharsets.UTF_8 : Charset.forName(name.replace("\"", ""));
        } catch (IllegalArgumentException e) {
            throw Problem.unsupported("text/plain;charset=UTF-8");
        }
    }

    private static @Nullable MediaType contentType(HttpHeaders headers) {
        try {
            return headers.getMediaType();
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static boolean refuses(MediaType want) {
        String quality = want.getParameters().get("q");
        return quality != null && quality.matches("0(\\.0{0,3})?");
    }

    private static String names(MediaType... types) {
        return Stream.of(types).map(it -> it.getType() + "/" + it.getSubtype()).collect(Collectors.joining(", "));
    }
}
