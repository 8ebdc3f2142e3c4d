package io.quarkiverse.raftconfig.cli.client;

import java.io.IOException;
import java.util.stream.Collectors;

/** A complete response. */
public final class Response {
    static final String PROBLEM = "urn:raft-config:problem:";

    private final int status;
    private final String revision;
    private final byte[] body;
    private final Json json;

    /** @param revision in the ETag; empty if there is none */
    Response(int status, String revision, byte[] body, Json json) {
        this.status = status;
        this.revision = revision;
        this.body = body;
        this.json = json;
    }

    /** @throws IOException if the body is not of its type */
    static Response of(int status, String etag, String type, byte[] body) throws IOException {
        // A proxy may have changed the ETag to W/"042" or "42-gzip".
        String revision = etag.isEmpty() ? "" : etag.replaceFirst("\\D*0*(\\d+).*", "$1");
        return new Response(status, revision, body, type.contains("json") && body.length > 0 ? Json.parse(body) : Json.MISSING);
    }

    /**
     * What is wrong, in one line. Unlike {@code detail}, it has no hints for users of the HTTP API. A store of an earlier
     * version sends only {@code detail}.
     */
    public static String messageOf(Json problem) {
        if (problem.has("violations")) {
            return problem.list("violations").stream().map(it -> it.text("field") + " " + it.text("message"))
                    .collect(Collectors.joining("; "));
        }
        return problem.text(problem.has("message") ? "message" : "detail");
    }

    public String revision() {
        return revision;
    }

    public byte[] body() {
        return body;
    }

    /** {@link Json#MISSING} if the body has another type. */
    public Json json() {
        return json;
    }

    int status() {
        return status;
    }

    boolean isSuccess() {
        return status / 100 == 2;
    }

    /** Whether it is an error of the HTTP API, and not of a proxy or another server. */
    boolean isProblem() {
        return json.text("type").startsWith(PROBLEM);
    }

    boolean is(String problem) {
        return json.text("type").equals(PROBLEM + problem);
    }
}
