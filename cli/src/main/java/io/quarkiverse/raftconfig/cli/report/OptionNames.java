package io.quarkiverse.raftconfig.cli.report;

import java.util.Map;

/** The messages of a store name the parameters of the HTTP API. This puts the options of the command in their place. */
final class OptionNames {
    private static final Map<String, String> FIELDS = Map.of("maxRemovals", "--max-removals", "leaveOut", "--leave-out",
            "until", "--for", "at", "--at", "trial", "--trial", "application", "--app", "comment", "--comment",
            "profile", "--profile", "format", "--format", "body", "The file");

    private OptionNames() {
    }

    static String in(String message) {
        return message
                .replaceAll("(?<![\\w.-])(approval|drift|format|mode|profile|skip|trial|unjudged|unknown|unreadable)=", "--$1=")
                .replace("unchecked=accept", "--force").replace("secret=true", "--secret")
                .replace("without unused=reject", "with --unused=accept").replace("maxRemovals", "--max-removals")
                .replace("GET /proposals", "raft-config proposals")
                .replace("send its ETag as If-Match, or If-Match: *", "pass the value with --secret or --stdin")
                .replace(": curl may send an empty body if the file does not exist", "");
    }

    /** @param field of a violation: a parameter or a property */
    static String ofField(String field) {
        return FIELDS.getOrDefault(field, field);
    }
}
