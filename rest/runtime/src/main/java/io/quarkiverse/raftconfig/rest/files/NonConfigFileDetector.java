package io.quarkiverse.raftconfig.rest.files;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rest.http.MediaTypes;
import io.quarkiverse.raftconfig.rest.http.Problem;

/**
 * Recognizes files that are not configuration, although they can be read as one: nearly every text is a valid
 * {@code .properties} file, and every JSON object has names and values. Most come from a download that has failed.
 */
public final class NonConfigFileDetector {
    private static final Pattern MARKUP = Pattern.compile("\\s*<[!?A-Za-z]");
    private static final Pattern JSON = Pattern.compile("\\s*\\{");
    private static final Pattern MERGE_CONFLICT = Pattern.compile("(?m)^<{7} ");
    /** A name with a dot or an escape, or one with a separator after it. */
    private static final Pattern PROPERTY = Pattern
            .compile(JavaProperties.LINE + "[ \t\f]*+(?![#!])[^\\s=:.\\\\]*+(\\.\\S|\\\\|[ \t]*+[=:])");
    private static final Pattern ERROR_STATUS = Pattern.compile("[45]\\d\\d");
    /** The first segments of the names in the errors of common servers. */
    private static final Set<String> ERROR_FIELDS = Set.of("error", "errors", "error_description", "error_uri", "message",
            "detail", "details", "stack", "documentation_url", "code", "status", "statuscode", "title", "type", "instance",
            "path", "timestamp", "request_id", "requestid", "reason");

    private static final List<Map.Entry<String, Set<String>>> WRAPPERS = List.of(
            Map.entry("AWS Parameter Store", Set.of("Parameters[0].Name", "Parameters[0].Type")),
            Map.entry("AWS Parameter Store", Set.of("Parameters[0].Name", "Parameters[0].Value")),
            Map.entry("AWS Parameter Store", Set.of("Parameter.Name", "Parameter.Value")),
            Map.entry("AWS Secrets Manager", Set.of("ARN", "SecretString")),
            Map.entry("AWS Secrets Manager", Set.of("SecretValues[0].SecretString")),
            Map.entry("Vault", Set.of("request_id", "lease_duration")),
            Map.entry("Vault", Set.of("metadata.created_time", "metadata.destroyed")));

    private NonConfigFileDetector() {
    }

    /** Call this before the text is read. */
    public static void rejectText(String text, FileFormat format) {
        Matcher conflict = MERGE_CONFLICT.matcher(text);
        if (MARKUP.matcher(text).lookingAt()) {
            throw Problem.invalid("body", ReasonCode.FILE_NOT_CONFIGURATION.of("is HTML or XML, not configuration"));
        } else if (format == FileFormat.PROPERTIES && JSON.matcher(text).lookingAt()) {
            throw Problem.invalid("body", ReasonCode.FILE_LOOKS_LIKE_JSON.of());
        } else if (format == FileFormat.PROPERTIES && text.contains("<<<<<<<") && conflict.find()) {
            long line = text.substring(0, conflict.end()).lines().count();
            throw Problem.invalid("body",
                    ReasonCode.FILE_SYNTAX.of("has a merge conflict in line " + line + ". Resolve it").with("line", line));
        }
    }

    /**
     * @param values of {@code text}
     * @param replaces whether the import would remove all other properties
     */
    public static void rejectValues(Map<String, @Nullable String> values, String text, FileFormat format, boolean replaces) {
        if (values.values().stream().allMatch(it -> it == null)) {
            return;
        }
        String otherStore = otherStore(values.keySet());
        if (otherStore != null) {
            throw Problem.invalid("body", ReasonCode.FILE_NOT_CONFIGURATION.of("is a response of " + otherStore
                    + ", not configuration. Import only its names and values, and write each secret as a secret"));
        } else if (!(format.type().equals(MediaTypes.TEXT) && text.contains("=")) && isError(values, replaces)) {
            throw Problem.invalid("body", ReasonCode.FILE_NOT_CONFIGURATION.of("is an error response, not configuration. If it "
                    + "is configuration, send it as a .properties file with name=value"));
        } else if (format == FileFormat.PROPERTIES && replaces && !PROPERTY.matcher(text).find()) {
            throw Problem.invalid("body", ReasonCode.FILE_NOT_CONFIGURATION.of("is text without a line such as name=value"));
        } else if (values.containsKey("sops.mac") || values.containsKey("sops_mac")) {
            throw Problem.invalid("body", "is encrypted with SOPS. Decrypt it first");
        } else if ((values.containsKey("revision") && hasList(values, "properties"))
                || (values.containsKey("name") && hasList(values, "propertySources"))) {
            throw Problem.invalid("body", ReasonCode.FILE_IS_LISTING.of());
        }
    }

    /** The product whose command has printed these fields around its values; null if none has. */
    private static @Nullable String otherStore(Set<String> names) {
        return WRAPPERS.stream().filter(it -> names.containsAll(it.getValue())).map(Map.Entry::getKey).findFirst().orElse(null);
    }

    private static boolean hasList(Map<String, @Nullable String> values, String name) {
        return values.containsKey(name + "[0].name") || "".equals(values.get(name));
    }

    /** A replace is rejected on suspicion, because it would remove everything else. A merge needs clearer signs. */
    private static boolean isError(Map<String, @Nullable String> values, boolean replaces) {
        Set<String> names = values.keySet().stream().map(it -> it.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
        boolean hasOnlyItsFields = names.stream().allMatch(it -> ERROR_FIELDS.contains(it.split("[.\\[]", 2)[0]));
        // Some APIs have the same fields within one object.
        String within = names.stream().allMatch(it -> it.startsWith("error.")) ? "error." : "";
        boolean hasStatus = Stream.of("status", "statusCode", "code").map(it -> values.get(within + it))
                .anyMatch(it -> it != null && ERROR_STATUS.matcher(it).matches());
        long texts = Stream.of("title", "detail", "error", "message").filter(it -> names.contains(within + it)).count();
        if (!replaces) {
            return hasStatus && texts >= (hasOnlyItsFields ? 1 : 2);
        }
        // The last is one line such as "404: Not Found" or "fatal: no such path".
        return hasOnlyItsFields || (hasStatus && texts > 0) || (names.size() == 1 && values.entrySet().stream()
                .allMatch(it -> !it.getKey().contains(".") && String.valueOf(it.getValue()).contains(" ")));
    }
}
