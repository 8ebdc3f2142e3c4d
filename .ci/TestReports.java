import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;

import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Fails a stage whose tests have not really run: Maven also succeeds if it finds no test, or if a test skips itself because a
 * program is missing. The argument is the name of the stage, and the reports are those below the working directory.
 */
class TestReports {
    private static final Pattern REPORT = Pattern.compile(".*/target/(.*/)?\\w+-reports/TEST-[^/]*\\.xml");
    private static final Pattern OF_A_STAGE = Pattern.compile("runs in the stage ([a-z0-9-]+)");
    /** The test needs input from a person, another released version, IPv6 or another operating system. */
    private static final Pattern DOES_NOT_APPLY = Pattern
            .compile("runs by hand|This version |This machine has no IPv6|Disabled on operating system");

    public static void main(String[] arguments) throws Exception {
        String stage = arguments[0];
        int run = 0;
        int skipped = 0;
        List<String> notRun = new ArrayList<>();
        for (Path report : reports()) {
            NodeList tests = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(report.toFile())
                    .getElementsByTagName("testcase");
            for (int i = 0; i < tests.getLength(); i++) {
                Element test = (Element) tests.item(i);
                if (test.getElementsByTagName("skipped").item(0) instanceof Element skip) {
                    skipped++;
                    String reason = (skip.getAttribute("message") + " " + skip.getTextContent()).strip();
                    if (!mayBeSkipped(reason, stage)) {
                        notRun.add(test.getAttribute("classname") + "." + test.getAttribute("name") + ": "
                                + reason.lines().findFirst().orElse("no reason"));
                    }
                } else {
                    run++;
                }
            }
        }
        System.out.printf("The stage %s has run %d tests, and skipped %d.%n", stage, run, skipped);
        notRun.forEach(it -> System.err.println("This test must run in this stage, but was skipped: " + it));
        System.exit(run > 0 && notRun.isEmpty() ? 0 : 1);
    }

    private static boolean mayBeSkipped(String reason, String stage) {
        Matcher other = OF_A_STAGE.matcher(reason);
        return other.find() ? !other.group(1).equals(stage) : DOES_NOT_APPLY.matcher(reason).find();
    }

    private static List<Path> reports() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("."))) {
            return files.filter(it -> REPORT.matcher(it.toString()).matches()).sorted().toList();
        }
    }
}
