package io.quarkiverse.raftconfig.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.tool.ToolArguments.WrongException;

/** The check of a release takes nothing but an export for the stored values. */
class ExportFileTest {

    @Test
    void readsValuesAndTheNamesOfSecrets() throws WrongException {
        ExportFile export = read("""
                # Exported at revision 7 of cluster 0a1b
                %tix.banner=5 \\\\$\\\\$ für dich
                a\\:b=
                # tix.api-key is secret and not shown
                """);

        assertThat(export.values()).isEqualTo(Map.of("%tix.banner", "5 $$ für dich", "a:b", ""));
        assertThat(export.secrets()).containsExactly("tix.api-key");
        assertThat(export.part()).isEmpty();
    }

    @Test
    void noticesAnExportOfOnlySomeNames() throws WrongException {
        assertThat(read("# Exported at revision 7 of cluster 0a1b, %tix.*\nfee=1\n").part()).isEqualTo("%tix.*");
        assertThat(read("fee=1\n").part()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = { "", "\n", "tix:\n  pin: canary\n", "{\"tix.pin\": \"canary=1\"}", "export PIN=canary",
            "The store can't be reached: canary", "pin=canary\\u12" })
    void rejectsAnyOtherTextWithoutShowingIt(String text) {
        assertThatThrownBy(() -> read(text)).isInstanceOf(WrongException.class).hasMessageNotContaining("canary");
    }

    @Test
    void aMissingFileIsNoVerdict(@TempDir Path directory) {
        Ran ran = Ran.of("check", directory.resolve("stored.properties").toString());

        assertThat(ran.code()).isEqualTo(RaftConfigTool.WRONG_ARGUMENTS);
        assertThat(ran.err()).contains("stored.properties can't be read");
    }

    private static ExportFile read(String text) throws WrongException {
        return ExportFile.read("-", new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }
}
