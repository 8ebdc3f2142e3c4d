package io.quarkiverse.raftconfig.rest.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.rejection.CodedReason;

/** The files that people have from other tools: {@code .env} files, manifests, and the output of other stores. */
class OtherToolsFilesTest {
    @ParameterizedTest
    @ValueSource(strings = { "A=b c", "export A=b c\r\n", "\n  A = b c\r\r", "export A=\"b c\" # why", "export A='b c'",
            "# A=1\nexport A=b c\t# why", "A=1\nA=b c", "export A=1\nA=b \\\r\n  c", "A=1\nexport A=b c\u00A0" })
    void allFormsOfAVariableAreTheSame(String text) {
        FileValueCollector file = FileFormat.ENV.read(text, FileLimitsTest.limits());

        assertThat(file.byName()).isEqualTo(Map.of("A", "b c"));
        assertThat(file.variables()).containsExactly("A");
    }

    @Test
    void afterExportOnlyDoubleQuotesHaveEscapes() {
        FileValueCollector file = FileFormat.ENV.read("""
                export A=#1$x#y=
                export B=' one\\n
                two'
                export C="\\"1\\"\\r\\n\\$\\d\\u"
                export D= # empty
                """, FileLimitsTest.limits());

        assertThat(file.byName()).isEqualTo(Map.of("A", "#1$x#y=", "B", " one\\n\ntwo", "C", "\"1\"\r\n$\\d\\u", "D", ""));
    }

    /** Quarkus replaces them in the values of all config sources. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ENV  | BANK_PASSWORD=ab$$cd42
            ENV  | export BANK_PASSWORD='ab$$cd42'
            YAML | {apiVersion: v1, kind: ConfigMap, metadata: {}, data: {BANK_PASSWORD: ab$$cd42}}
            YAML | {apiVersion: v1, kind: ConfigMap, metadata: {}, data: {.env: BANK_PASSWORD=ab$$cd42}}
            JSON | {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {}, "data": {"BANK_PASSWORD": "ab$$cd42"}}
            """)
    void twoDollarsInAVariableAreOne(FileFormat format, String text) {
        assertThat(format.read(text, FileLimitsTest.limits()).byName()).isEqualTo(Map.of("BANK_PASSWORD", "ab$cd42"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            canary                          | NAME=value
            B: canary                       | NAME=value
            set B=canary                    | NAME=value
            $env:B=canary                   | NAME=value
            \ufeffB=canary                  | NAME=value
            export B=1 C=canary             | only one variable
            export B=1; export C=canary     | only one variable
            export B="canary                | straight quotes
            export B='can'ary               | straight quotes
            export B=\u201ccanary\u201d     | straight quotes
            export B=canary\\!              | a shell would remove
            export B=a"canary"              | a shell would remove
            export B=canary;                | a shell would remove
            B="canary"                      | Quarkus keeps
            B = 'canary'                    | Quarkus keeps
            B=\u201ccanary\u201d            | Quarkus keeps
            B=canary # why                  | comment
            B= # canary                     | comment
            B=C:\\users\\canary             | four hexadecimal digits
            B=C:\\canary\\                  | ends with a backslash
            """)
    void anInvalidLineIsNamedButNotQuoted(String line, String cause) {
        assertThatThrownBy(() -> FileFormat.ENV.read("A=1\r\n" + line + "\r\nPASSWORD=canary\r\n", FileLimitsTest.limits()))
                .hasMessageContaining("line 2").hasMessageContaining(cause)
                .message().doesNotContain("canary");
    }

    @Test
    void exportsAreNoProperties() {
        assertThatThrownBy(() -> FileFormat.PROPERTIES.rejectOthers("a=1\nexport PASSWORD=canary"))
                .hasMessageContaining("format=env");
    }

    @Test
    void aManifestNamesItsOtherObjects() {
        FileValueCollector file = FileFormat.YAML.read(
                """
                        {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {STALL_SEATS: "9", size: "1", .env: "export B_C=2"}}
                        ---
                        {apiVersion: apps/v1, kind: Deployment, metadata: {name: orders}}
                        """,
                FileLimitsTest.limits());

        assertThat(file.byName()).isEqualTo(Map.of("STALL_SEATS", "9", "size", "1", "B_C", "2"));
        assertThat(file.variables()).containsExactly("B_C", "STALL_SEATS");
        assertThat(file.otherObjects()).singleElement().extracting(CodedReason::message).asString()
                .startsWith("has the Deployment orders in document 2.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AWS Parameter Store | {"Parameters": [{"Name": "/a/b", "Type": "SecureString", "Value": "canary"}]}
            AWS Parameter Store | {"Parameter": {"Name": "/a/b", "Type": "SecureString", "Value": "canary"}}
            AWS Secrets Manager | {"ARN": "arn:aws", "Name": "a", "SecretString": "canary"}
            Vault               | {"request_id": "1", "lease_duration": 0, "data": {"data": {"a": "canary"}}}
            Vault               | {"data": {"a": "canary"}, "metadata": {"created_time": "2026", "destroyed": false}}
            """)
    void theOutputOfAnotherStoreIsRejected(String store, String text) {
        assertThatThrownBy(
                () -> NonConfigFileDetector.rejectValues(FileFormat.JSON.read(text, FileLimitsTest.limits()).byName(), text,
                        FileFormat.JSON,
                        false))
                .hasMessageContaining("is a response of " + store).message().doesNotContain("canary");
    }
}
