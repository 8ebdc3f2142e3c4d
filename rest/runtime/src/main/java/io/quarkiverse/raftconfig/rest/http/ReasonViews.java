package io.quarkiverse.raftconfig.rest.http;

import java.util.Map;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.rejection.CodedReason;

/** The JSON of reasons. */
public final class ReasonViews {
    private ReasonViews() {
    }

    /** Adds the message as {@code messageField}, the code, the arguments, and the hint if there is one. */
    public static void add(ObjectNode view, String messageField, CodedReason reason) {
        view.put(messageField, reason.message()).put("code", reason.code()).set("arguments", nested(reason.arguments()));
        String hint = HttpHints.of(reason);
        if (hint != null) {
            view.put("hint", hint);
        }
    }

    /** An object in which names with dots are paths: {@code expected.kind} is a field of the object {@code expected}. */
    public static ObjectNode nested(Map<String, String> values) {
        ObjectNode root = Json.object();
        values.forEach((path, value) -> {
            String[] names = path.split("\\.", -1);
            ObjectNode parent = root;
            for (int i = 0; i < names.length - 1; i++) {
                parent = parent.get(names[i]) instanceof ObjectNode known ? known : parent.putObject(names[i]);
            }
            parent.put(names[names.length - 1], value);
        });
        return root;
    }
}
