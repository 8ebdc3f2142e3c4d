package io.quarkiverse.raftconfig.it.fuzzing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.function.Consumer;

import io.quarkiverse.raftconfig.LimitExceeded;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.rest.files.FileFormat;
import io.quarkiverse.raftconfig.rest.files.FileLimits;
import io.quarkiverse.raftconfig.rest.files.FlagdFile;
import io.quarkiverse.raftconfig.rest.files.NonConfigFileDetector;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.TextDecoder;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;

/** What clients of the HTTP API send. Only this class calls the code of that extension, in the order of an import. */
record ImportedFiles(Consumer<byte[]> reader, List<String> templates) implements Parser {

    private static final long EXPANSION_MAX = 128;

    static final Parser PROPERTIES = of(FileFormat.PROPERTIES, """
            «# comment NUMBER
            »TEXT = TEXT
            %prod,dev.shop.name : C\\u00fcps \\
                and more
            """, """
            banner:
            «! comment
            »«shop.nNUMBER=$${x}
            »""");

    static final Parser ENV = of(FileFormat.ENV, """
            # comment
            export SHOP_NAME="TEXT \\" \\n"
            export _PROD_SHOP_HOSTS_0_='TEXT' # comment
            «SHOP_NNUMBER=1
            »SHOP_PATH = $$TEXT\\u00fc«\\\\»\\
                -and more
            export TEXT="a
            b"
            """);

    static final Parser YAML = of(FileFormat.YAML, """
            # comment
            shop: &shop
              "TEXT": TEXT
              hosts: [a, {b: 1}, [«NUMBER, »~]]
              text: |
                TEXT
            "%prod":
              <<: *shop
              list:
            «    - nNUMBER: 'x'
            »""", """
            «---
            a: !!str NUMBER
            »---
            spring.config.activate.on-profile: prod
            TEXT: >-
              folded
            """);

    static final Parser JSON = of(FileFormat.JSON,
            "{\"TEXT\": \"TEXT\", \"shop\": {«\"nNUMBER\": 1.5e3, »\"hosts\": [\"\\u00fc\", {\"a\": null}, [true]]}}",
            "{\"properties\": [«{\"name\": \"nNUMBER\", \"value\": \"1\"}, »{\"name\": \"TEXT\", \"secret\": true}]}");

    static final Parser CONFIG_MAP = of(FileFormat.YAML, """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: shop}
            data:
              TEXT: TEXT
              application-prod.yaml: &file |
                shop: {hosts: [«NUMBER, »TEXT]}
              application.properties: "TEXT=1"
              .env: SHOP_NAME=1
              more.json: '{"a": 1}'
            «  nNUMBER.yaml: *file
            »""", """
            apiVersion: v1
            kind: List
            metadata: {}
            items:
            «- {apiVersion: v1, kind: ConfigMap, metadata: {name: nNUMBER}, data: {nNUMBER: x}}
            »- {apiVersion: v1, kind: Secret, metadata: {name: TEXT}}
            """);

    static final Parser FLAGD = new ImportedFiles(file -> {
        String text = TextDecoder.decodeFile(file, UTF_8);
        NonConfigFileDetector.rejectText(text, FileFormat.JSON);
        FlagdFile.read(text, text.startsWith("{") ? FileFormat.JSON : FileFormat.YAML, limits(text))
                .values(FlagdFile.of(List.of(), name -> false, ImportedFiles::anyMemory), limits(text)).byName();
    }, List.of("""
            {"$evaluators": {"staff": {"in": [{"var": "id"}, [«NUMBER, »"TEXT"]]}}, "metadata": {"team": "a"}, "flags": {
              «"fNUMBER": {"state": "ENABLED", "variants": {"on": true}, "targeting": {"if": [{"$ref": "staff"}, "on"]}},
              »"TEXT": {"state": "DISABLED", "variants": {"a": {"b": 1.5}}, "defaultVariant": "a"}}}
            """, """
            flags:
              TEXT: &flag
                state: ENABLED
                variants: {"on": true, "off": false}
                targeting: {fractional: [["on", 1], ["off", 2]]}
            «  fNUMBER: *flag
            »"""));

    static final Parser REQUEST_BODY = new ImportedFiles(Json::readObject,
            List.of("{\"TEXT\": \"TEXT\", \"changes\": [«{\"name\": \"nNUMBER\", \"revision\": 12}, »[-1.5e3, null, true]]}"));

    private static Parser of(FileFormat format, String... templates) {
        return new ImportedFiles(file -> {
            String text = TextDecoder.decodeFile(file, UTF_8);
            // A request that names its format skips this check.
            unlessRejected(() -> format.rejectOthers(text));
            FlagdFile.reject(text, format, limits(text));
            NonConfigFileDetector.rejectText(text, format);
            var values = format.read(text, limits(text)).byName();
            NonConfigFileDetector.rejectValues(values, text, format, true);
        }, List.of(templates));
    }

    /**
     * Aliases may expand a file up to the limit of an import. So a file that may have one gets a limit in proportion to its
     * size.
     */
    private static FileLimits limits(String text) {
        long bytes = WriteLimits.DEFAULTS.importBytes();
        return new FileLimits(text.contains("*") ? Math.min(bytes, EXPANSION_MAX * text.length()) : bytes,
                ImportedFiles::anyMemory);
    }

    /** The target measures the memory itself. */
    private static void anyMemory(long bytes) {
    }

    private static void unlessRejected(Runnable reading) {
        try {
            reading.run();
        } catch (Problem | LimitExceeded | RejectedWrite rejected) {
            // All become responses with a code.
        }
    }

    @Override
    public void read(byte[] input) {
        unlessRejected(() -> reader.accept(input));
    }

    @Override
    public List<byte[]> seeds(String text, int count) {
        return Seeds.of(text, count, templates.toArray(String[]::new));
    }
}
