package io.quarkiverse.raftconfig.rest.deployment;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

import org.eclipse.microprofile.openapi.models.OpenAPI;
import org.eclipse.microprofile.openapi.models.Operation;
import org.eclipse.microprofile.openapi.models.headers.Header;
import org.eclipse.microprofile.openapi.models.media.Content;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;
import org.eclipse.microprofile.openapi.models.parameters.Parameter;
import org.eclipse.microprofile.openapi.models.responses.APIResponse;
import org.eclipse.microprofile.openapi.models.tags.Tag;
import org.jspecify.annotations.Nullable;

/** Writes {@code docs/reference/http-api.md} from the OpenAPI document. */
final class HttpApiPage {
    private static final String OURS = "RaftConfig";
    private static final String HEAD = """
            # HTTP API

            The [examples](../how-to/http.md) show how to use this API, and [Problems](problems.md#a-request-fails) what to do about each problem. This page is generated from the
            [OpenAPI document](../../rest/deployment/src/main/resources/io/quarkiverse/raftconfig/rest/deployment/openapi.yaml). Applications
            with `quarkus-smallrye-openapi` include it in their own document, `/q/openapi`, if `quarkus.raft-config.rest.openapi` is `true`.

            Paths are relative to `quarkus.raft-config.rest.path`, followed by `/v1`. The examples use:

            ```shell
            API=http://localhost:8080/raft-config/v1
            ```

            Send any request to any node: it forwards writes to the leader, and asks the leader whether its reads are current. `HEAD`
            works wherever `GET` does. Unknown parameters and body fields are rejected, so that a mistyped `dryRun` does not write. All
            responses except 401, 403 and `authentication-unavailable` have these headers:

            """;

    /** The statuses of problems that depend on the operation. The others are described once, for all operations. */
    private static final Set<String> OWN_PROBLEMS = Set.of("404", "409", "410", "412", "422", "428");

    /** Parameters of this many operations are described once, in a section of their own. */
    private static final int COMMON_MIN = 4;

    private final OpenAPI document;
    private final StringBuilder page = new StringBuilder();

    HttpApiPage(OpenAPI document) {
        this.document = document;
    }

    String text() {
        page.append(HEAD);
        row("header", "");
        row("---", "---");
        row("`Cache-Control`", "`no-store`");
        for (String header : List.of("Revision", "Node", "Leader")) {
            row("`Raft-Config-" + header + "`", find(document.getComponents().getHeaders(), OURS + header).getDescription());
        }
        page.append('\n').append(document.getInfo().getDescription()).append('\n');
        contents();
        commonParameters();
        document.getTags().forEach(this::chapter);
        problems();
        bodies();
        return page.toString().strip() + "\n";
    }

    private void contents() {
        page.append('\n');
        row("", "");
        row("---", "---");
        document.getTags().forEach(tag -> operations(tag, (call, operation) -> row(
                "[`" + call + "`](#" + anchor(call) + ")", operation.getSummary())));
    }

    private void chapter(Tag tag) {
        page.append("\n## ").append(title(tag)).append("\n\n").append(tag.getDescription()).append('\n');
        operations(tag, this::operation);
    }

    private void operation(String call, Operation operation) {
        page.append("\n### `").append(call).append("`\n\n").append(operation.getSummary()).append(".\n");
        if (operation.getDescription() != null) {
            page.append('\n').append(operation.getDescription()).append('\n');
        }
        samples(operation);
        parameters(operation);
        if (operation.getRequestBody() != null) {
            String description = operation.getRequestBody().getDescription();
            page.append("\nBody: ").append(content(operation.getRequestBody().getContent())).append('.')
                    .append(description == null ? "" : " " + description).append('\n');
        }
        page.append('\n');
        row("status", "", "content and headers");
        row("---", "---", "---");
        SortedSet<String> problems = new TreeSet<>();
        operation.getResponses().getAPIResponses().forEach((status, response) -> {
            APIResponse resolved = response.getRef() == null ? response
                    : referred(document.getComponents().getResponses(), response.getRef());
            if (isProblem(resolved) && OWN_PROBLEMS.contains(status)) {
                types(resolved).keySet().forEach(it -> problems.add(status + " `" + it + "`"));
            } else if (!isProblem(resolved)) {
                row(status, resolved.getDescription(), with(resolved));
            }
        });
        if (!problems.isEmpty()) {
            page.append("\n[Problems](#problems): ").append(String.join(", ", problems)).append(".\n");
        }
    }

    private void samples(Operation operation) {
        for (Object sample : (List<?>) find(operation.getExtensions(), "x-codeSamples")) {
            page.append("\n```shell\n").append(String.valueOf(((Map<?, ?>) sample).get("source")).strip()).append("\n```\n");
        }
    }

    private void parameters(Operation operation) {
        if (operation.getParameters() == null) {
            return;
        }
        List<Parameter> own = operation.getParameters().stream().filter(it -> !isCommon(it)).map(this::resolved).toList();
        List<String> common = operation.getParameters().stream().filter(this::isCommon)
                .map(it -> "`" + resolved(it).getName() + "`").toList();
        if (!own.isEmpty()) {
            parameterTable(own);
        }
        if (!common.isEmpty()) {
            page.append("\n[Common parameters](#common-parameters): ").append(String.join(", ", common)).append(".\n");
        }
    }

    private void commonParameters() {
        page.append("\n## Common parameters\n");
        parameterTable(document.getComponents().getParameters().entrySet().stream()
                .filter(it -> operationsWith(it.getKey()) >= COMMON_MIN).map(Map.Entry::getValue).toList());
    }

    private void parameterTable(List<Parameter> parameters) {
        page.append('\n');
        row("parameter", "in", "", "");
        row("---", "---", "---", "---");
        for (Parameter parameter : parameters) {
            boolean required = Boolean.TRUE.equals(parameter.getRequired())
                    && parameter.getIn() != Parameter.In.PATH;
            row("`" + parameter.getName() + "`", parameter.getIn().toString() + (required ? ", required" : ""),
                    constraint(parameter.getSchema()), parameter.getDescription());
        }
    }

    private Parameter resolved(Parameter parameter) {
        return parameter.getRef() == null ? parameter : referred(document.getComponents().getParameters(), parameter.getRef());
    }

    private boolean isCommon(Parameter parameter) {
        return parameter.getRef() != null && operationsWith(name(parameter.getRef())) >= COMMON_MIN;
    }

    private long operationsWith(String parameter) {
        return document.getPaths().getPathItems().values().stream().flatMap(it -> it.getOperations().values().stream())
                .filter(it -> it.getParameters() != null && it.getParameters().stream()
                        .anyMatch(one -> one.getRef() != null && name(one.getRef()).equals(parameter)))
                .count();
    }

    private void problems() {
        page.append(
                "\n## Problems\n\nErrors are `application/problem+json` (RFC 9457), a [Problem](#problem). Its `type` is ")
                .append("`urn:raft-config:problem:` and one of these names, which never change. An operation lists only problems with the ")
                .append("statuses 404, 409, 410, 412, 422 and 428. Most operations can return the others.\n\n");
        row("status", "name", "", "headers");
        row("---", "---", "---", "---");
        SortedMap<String, String> rows = new TreeMap<>();
        rows.put("405 | `method-not-allowed`", "the path does not support this method | `Allow`");
        for (Map.Entry<String, String> status : statuses().entrySet()) {
            APIResponse response = find(document.getComponents().getResponses(), status.getKey());
            types(response).forEach((type, meaning) -> rows.putIfAbsent(status.getValue() + " | `" + type + "`",
                    meaning + " | " + with(response)));
        }
        rows.forEach(this::row);
    }

    /** The status of each problem, by the name of its response. */
    private SortedMap<String, String> statuses() {
        SortedMap<String, String> statuses = new TreeMap<>();
        document.getPaths().getPathItems().values().forEach(item -> item.getOperations().values()
                .forEach(operation -> operation.getResponses().getAPIResponses().forEach((status, response) -> {
                    if (response.getRef() != null
                            && isProblem(referred(document.getComponents().getResponses(), response.getRef()))) {
                        statuses.put(name(response.getRef()), status);
                    }
                })));
        return statuses;
    }

    private void bodies() {
        page.append("\n## Bodies\n");
        document.getComponents().getSchemas().forEach((name, schema) -> {
            if (isShown(schema)) {
                page.append("\n### ").append(name.substring(OURS.length())).append('\n');
                if (schema.getDescription() != null) {
                    page.append('\n').append(schema.getDescription()).append('\n');
                }
                if (!isCatalogue(schema)) {
                    body(schema);
                }
            }
        });
    }

    private void body(Schema schema) {
        page.append('\n');
        if (schema.getAllOf() != null) {
            List<Schema> parts = schema.getAllOf();
            page.append("The fields of ").append(type(parts.getFirst())).append(", and:\n");
            parts.stream().skip(1).forEach(this::body);
        } else if (schema.getProperties() == null) {
            page.append("An object whose fields are property names, each ").append(type(schema.getAdditionalPropertiesSchema()))
                    .append(".\n");
        } else {
            row("field", "", "");
            row("---", "---", "---");
            schema.getProperties().forEach((member, it) -> {
                boolean required = schema.getRequired() != null && schema.getRequired().contains(member);
                row("`" + member + "`" + (required ? "" : "?"), constraint(it), description(it));
            });
        }
    }

    /** A type without a section of its own is described where it is used. */
    private String description(Schema schema) {
        Schema described = schema.getRef() == null ? schema : referred(document.getComponents().getSchemas(), schema.getRef());
        return schema.getRef() != null && isShown(described) ? "" : text(described.getDescription());
    }

    /** Whether a type has a section of its own: objects and catalogues have. */
    private static boolean isShown(Schema schema) {
        return schema.getProperties() != null || schema.getAllOf() != null || schema.getAdditionalPropertiesSchema() != null
                || isCatalogue(schema);
    }

    /** An enumeration whose description has a table of its values. */
    private static boolean isCatalogue(Schema schema) {
        return schema.getEnumeration() != null && text(schema.getDescription()).contains("| --- |");
    }

    private String with(APIResponse response) {
        List<String> parts = new ArrayList<>();
        if (response.getContent() != null && !isProblem(response)) {
            parts.add(content(response.getContent()));
        }
        Map<String, Header> headers = response.getHeaders() == null ? Map.of() : response.getHeaders();
        for (Map.Entry<String, Header> header : headers.entrySet()) {
            if (!header.getKey().startsWith("Raft-Config-")) {
                parts.add("`" + header.getKey() + "`");
            }
        }
        return String.join(", ", parts);
    }

    private String content(Content content) {
        List<String> parts = new ArrayList<>();
        content.getMediaTypes().forEach((type, media) -> parts.add("`" + type + "`" + described(media.getSchema())));
        return String.join(" or ", parts);
    }

    private String described(Schema schema) {
        if (schema.getRef() != null) {
            return " " + type(schema);
        } else if (schema.getProperties() == null) {
            return "";
        }
        return " `{" + schema.getProperties().keySet().stream().map(it -> "\"" + it + "\": …").collect(Collectors.joining(", "))
                + "}`";
    }

    private String constraint(Schema schema) {
        StringBuilder text = new StringBuilder(type(schema));
        if (schema.getRef() != null) {
            return text.toString();
        }
        if (schema.getMinimum() != null && schema.getMaximum() != null) {
            text.append(" from ").append(schema.getMinimum()).append(" to ").append(schema.getMaximum());
        }
        if (schema.getMaxLength() != null) {
            text.append(" of at most ").append(schema.getMaxLength()).append(" characters");
        }
        if (schema.getMaxItems() != null) {
            text.append(", ").append(schema.getMinItems()).append(" to ").append(schema.getMaxItems());
        }
        if (schema.getExamples() != null) {
            text.append(" such as ").append(schema.getExamples().stream().map(it -> "`" + it + "`")
                    .collect(Collectors.joining(", ")));
        }
        if (schema.getDefaultValue() != null) {
            text.append("; default `").append(schema.getDefaultValue()).append('`');
        }
        return text.toString();
    }

    private String type(Schema schema) {
        if (schema.getRef() != null) {
            String name = name(schema.getRef());
            Schema referred = find(document.getComponents().getSchemas(), name);
            String title = name.substring(OURS.length());
            return isShown(referred) ? "[" + title + "](#" + title.toLowerCase(Locale.ROOT) + ")" : type(referred);
        } else if (schema.getAnyOf() != null) {
            return schema.getAnyOf().stream().map(this::type).collect(Collectors.joining(" or "));
        } else if (schema.getEnumeration() != null) {
            return schema.getEnumeration().stream()
                    .map(it -> "`" + it.toString().replace("urn:raft-config:problem:", "…:") + "`")
                    .collect(Collectors.joining(", "));
        } else if (schema.getItems() != null) {
            return "list of " + type(schema.getItems());
        }
        return schema.getType().stream().map(SchemaType::toString).collect(Collectors.joining(" or "));
    }

    private void operations(Tag tag, BiConsumer<String, Operation> each) {
        document.getPaths().getPathItems().forEach((path, item) -> item.getOperations().forEach((verb, operation) -> {
            if (operation.getTags().contains(tag.getName())) {
                each.accept(verb + " " + path, operation);
            }
        }));
    }

    private void row(String... cells) {
        page.append("| ").append(String.join(" | ", cells).replace("\n", " ")).append(" |\n");
    }

    private static boolean isProblem(APIResponse response) {
        return response.getContent() != null && response.getContent().hasMediaType("application/problem+json");
    }

    /**
     * The meaning of each problem, by name. The description of a response has the form <code>`name`: meaning. `name`:
     * meaning.</code>
     */
    private static Map<String, String> types(APIResponse response) {
        Map<String, String> types = new LinkedHashMap<>();
        for (String sentence : response.getDescription().split("(?=`[a-z-]+`: )", -1)) {
            int end = sentence.indexOf("`: ");
            types.put(sentence.substring(1, end), sentence.substring(end + "`: ".length()).strip().replaceAll("\\.$", ""));
        }
        return types;
    }

    private static String title(Tag tag) {
        String title = tag.getName().substring(tag.getName().indexOf(": ") + 2);
        return title.substring(0, 1).toUpperCase(Locale.ROOT) + title.substring(1);
    }

    /** The anchor that GitHub makes for a heading. */
    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replace(' ', '-').replaceAll("[^a-z0-9_-]", "");
    }

    private static String name(String reference) {
        return reference.substring(reference.lastIndexOf('/') + 1);
    }

    private static <T> T referred(Map<String, T> all, String reference) {
        return find(all, name(reference));
    }

    private static <T> T find(Map<String, T> all, String name) {
        return Objects.requireNonNull(all.get(name), name);
    }

    private static String text(@Nullable String text) {
        return text == null ? "" : text;
    }
}
