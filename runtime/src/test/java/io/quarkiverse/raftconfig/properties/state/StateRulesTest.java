package io.quarkiverse.raftconfig.properties.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

import org.junit.jupiter.api.Test;

/**
 * What replicas compute from a log is part of the format: while a cluster is updated, replicas of two versions apply the same
 * entries, and must have the same state after each. So a rule or constant that is marked "Part of the format" never changes
 * for commands that exist. A new rule needs a new command, or a new version of one, that asks for it.
 * <p>
 * With {@code -Draft.rules=write} the hashes are written anew. That is right in two cases: after new lines at the end of the
 * file, and in a commit that gives images a new version and changes nothing else.
 */
class StateRulesTest {
    private static final Path LOG = Path.of("src/test/resources/released/rules-0.1.0.txt");
    private static final boolean WRITE = "write".equals(System.getProperty("raft.rules"));

    @Test
    void theSameLogGivesTheSameStatesAsInTheFirstRelease() throws IOException, GeneralSecurityException {
        // given a log and the hashes of its states
        List<String> written = Files.readAllLines(LOG);

        // when it is applied again
        List<String> replayed = replay(written);
        if (WRITE) {
            Files.write(LOG, replayed);
            return;
        }

        // then the states are the same
        String about = "";
        for (int i = 0; i < written.size(); i++) {
            about = written.get(i).startsWith("#") ? written.get(i) : about;
            assertThat(replayed.get(i)).as("the state at line %d of %s, below \"%s\"", i + 1, LOG, about)
                    .isEqualTo(written.get(i));
        }
    }

    /** The same lines, with the hashes that the states have now. */
    private static List<String> replay(List<String> lines) throws IOException, GeneralSecurityException {
        List<String> replayed = new ArrayList<>();
        ConfigState state = new ConfigState();
        long index = 0;
        for (String line : lines) {
            if (line.equals("new")) {
                state = new ConfigState();
                index = 0;
            } else if (line.equals("no-command")) {
                state.skip(++index);
            } else if (!line.isEmpty() && !line.startsWith("#") && !line.startsWith("=")) {
                state.apply(++index, HexFormat.of().parseHex(line));
            }
            replayed.add(line.startsWith("=") ? "= " + hash(state) : line);
        }
        return replayed;
    }

    private static String hash(ConfigState state) throws IOException, GeneralSecurityException {
        ByteArrayOutputStream image = new ByteArrayOutputStream();
        state.image().writeTo(image);
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(image.toByteArray()));
    }
}
