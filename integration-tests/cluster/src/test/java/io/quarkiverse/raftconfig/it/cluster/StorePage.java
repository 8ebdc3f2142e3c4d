package io.quarkiverse.raftconfig.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The commands and settings of {@code docs/how-to/store.md}. */
final class StorePage {
    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final Pattern BLOCK = Pattern.compile("```\\w+\n(.*?)```", Pattern.DOTALL);

    private StorePage() {
    }

    /** The blocks of code from this heading on. */
    static List<String> blocks(String heading) {
        return blocks("how-to/store.md", heading);
    }

    /** The same in another page. */
    static List<String> blocks(String file, String heading) {
        try {
            String page = Files.readString(ROOT.resolve("docs").resolve(file));
            return BLOCK.matcher(page.substring(page.indexOf("# " + heading + "\n"))).results().map(it -> it.group(1)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
