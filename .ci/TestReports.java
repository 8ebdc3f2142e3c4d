import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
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
 * program is missing. The arguments are the name of the stage, and when Maven was started, in seconds since 1970. It reads the
 * reports that were written since then below the working directory.
 * <p>
 * It also prints the stack traces and the logs of failed tests, because Maven writes those only to files.
 */
class TestReports {
    private static final Pattern REPORT = Pattern.compile(".*/target/(.*/)?\\w+-reports/TEST-[^/]*\\.xml");
    private static final Pattern OF_A_STAGE = Pattern.compile("runs in the stage ([a-z0-9-]+)");
    /** The test needs input from a person, another released version, IPv6 or another operating system. */
    private static final Pattern DOES_NOT_APPLY = Pattern
            .compile("runs by hand|This version |This machine has no IPv6|Disabled on operating system");
    private static final Pattern FRAME_OF_THE_RUNNER = Pattern
            .compile("^\\s+at (java\\.base/|org\\.junit\\.|org\\.apache\\.maven\\.|io\\.quarkus\\.test\\.)");
    /** If an application does not start, hundreds of tests may fail for the same reason. */
    private static final int PRINTED_FAILURES_MAX = 10;
    private static final int PRINTED_LINES_MAX = 60;

    public static void main(String[] arguments) throws Exception {
        String stage = arguments[0];
        int run = 0;
        int skipped = 0;
        int failed = 0;
        List<String> problems = new ArrayList<>();
        for (Path report : reportsSince(Instant.ofEpochSecond(Long.parseLong(arguments[1])))) {
            NodeList tests = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(report.toFile())
                    .getElementsByTagName("testcase");
            for (int i = 0; i < tests.getLength(); i++) {
                Element test = (Element) tests.item(i);
                String name = test.getAttribute("classname") + "." + test.getAttribute("name");
                if (test.getElementsByTagName("skipped").item(0) instanceof Element skip) {
                    skipped++;
                    String reason = (skip.getAttribute("message") + " " + skip.getTextContent()).strip();
                    if (!mayBeSkipped(reason, stage)) {
                        problems.add(name + " must run in this stage, but was skipped: "
                                + reason.lines().findFirst().orElse("no reason"));
                    }
                } else {
                    run++;
                    // An option of Maven can make it ignore these.
                    if (test.getElementsByTagName("failure").getLength() + test.getElementsByTagName("error").getLength() > 0) {
                        problems.add(name + " has failed.");
                        if (++failed <= PRINTED_FAILURES_MAX) {
                            printFailure(name, test, report);
                        }
                    }
                }
            }
        }
        System.out.printf("The stage %s has run %d tests, and skipped %d.%n", stage, run, skipped);
        if (run == 0) {
            problems.add("A stage must run at least one test.");
        }
        problems.forEach(System.err::println);
        System.exit(problems.isEmpty() ? 0 : 1);
    }

    private static void printFailure(String name, Element test, Path report) {
        System.out.printf("%n---- %s has failed. The whole report is in %s%n", name, report);
        lines(test, "failure", "error").stream().filter(FRAME_OF_THE_RUNNER.asPredicate().negate())
                .limit(PRINTED_LINES_MAX).forEach(System.out::println);
        List<String> log = lines(test, "system-out", "system-err");
        if (!log.isEmpty()) {
            System.out.println("---- The end of its output:");
            log.stream().skip(Math.max(0, log.size() - PRINTED_LINES_MAX)).forEach(System.out::println);
        }
    }

    private static List<String> lines(Element test, String... tags) {
        return Stream.of(tags).flatMap(tag -> Stream.ofNullable(test.getElementsByTagName(tag).item(0)))
                .flatMap(it -> it.getTextContent().lines()).toList();
    }

    private static boolean mayBeSkipped(String reason, String stage) {
        Matcher other = OF_A_STAGE.matcher(reason);
        return other.find() ? !other.group(1).equals(stage) : DOES_NOT_APPLY.matcher(reason).find();
    }

    private static List<Path> reportsSince(Instant start) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("."))) {
            return files.filter(it -> REPORT.matcher(it.toString()).matches())
                    .filter(it -> it.toFile().lastModified() >= start.toEpochMilli()).sorted().toList();
        }
    }
}
