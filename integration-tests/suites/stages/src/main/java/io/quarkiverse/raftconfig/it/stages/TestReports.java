package io.quarkiverse.raftconfig.it.stages;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;

import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Fails a part whose tests have not really run: Maven also succeeds if it finds no test, or if a test skips itself because a
 * program is missing.
 * <p>
 * The first argument is when Maven was started, in seconds since 1970. It reads the reports that were written since then below
 * the working directory. The second is a file, to which it appends the numbers of passed, failed and skipped tests. Standard
 * input has the tests that must have run, as {@code CLASS#METHOD}, separated by commas.
 * <p>
 * It also prints the stack traces and the logs of failed tests, because Maven writes those only to files.
 */
final class TestReports {
    private static final Pattern REPORT = Pattern.compile(".*/target/(.*/)?\\w+-reports/TEST-[^/]*\\.xml");
    /** The test needs input from a person, a full build, IPv6 or another operating system. */
    private static final Pattern DOES_NOT_APPLY = Pattern
            .compile("runs by hand|A quick build |This machine has no IPv6|Disabled on operating system");
    private static final Pattern FRAME_OF_THE_RUNNER = Pattern
            .compile("^\\s+at (java\\.base/|org\\.junit\\.|org\\.apache\\.maven\\.|io\\.quarkus\\.test\\.)");
    /** If an application does not start, hundreds of tests may fail for the same reason. */
    private static final int PRINTED_FAILURES_MAX = 10;
    private static final int PRINTED_LINES_MAX = 60;

    private final Set<String> withoutReport;
    private final List<String> problems = new ArrayList<>();
    private int passed;
    private int failed;
    private int skipped;

    TestReports(List<String> listed) {
        withoutReport = new TreeSet<>(listed);
    }

    public static void main(String[] arguments) throws Exception {
        var reports = new TestReports(new Scanner(System.in, StandardCharsets.UTF_8).useDelimiter("[,\\s]+").tokens().toList());
        for (Path report : reportsSince(Instant.ofEpochSecond(Long.parseLong(arguments[0])))) {
            reports.read(report);
        }
        Files.writeString(Path.of(arguments[1]), reports.passed + " " + reports.failed + " " + reports.skipped + "\n",
                StandardOpenOption.APPEND);
        reports.problems().forEach(System.err::println);
        System.exit(reports.problems().isEmpty() ? 0 : 1);
    }

    void read(Path report) throws Exception {
        NodeList tests = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(report.toFile())
                .getElementsByTagName("testcase");
        for (int i = 0; i < tests.getLength(); i++) {
            count((Element) tests.item(i), report);
        }
    }

    private void count(Element test, Path report) {
        String name = test.getAttribute("classname") + "#" + test.getAttribute("name");
        // Parameters and the number of a repetition follow the name of the method.
        withoutReport.remove(name.replaceFirst("(#\\w*).*", "$1"));
        if (test.getElementsByTagName("skipped").item(0) instanceof Element skip) {
            skipped++;
            String reason = (skip.getAttribute("message") + " " + skip.getTextContent()).strip();
            if (!DOES_NOT_APPLY.matcher(reason).find()) {
                problems.add(
                        name + " must run in this part, but was skipped: " + reason.lines().findFirst().orElse("no reason"));
            }
        } else if (test.getElementsByTagName("failure").getLength() + test.getElementsByTagName("error").getLength() > 0) {
            // An option of Maven can make it ignore these.
            problems.add(name + " has failed.");
            if (++failed <= PRINTED_FAILURES_MAX) {
                printFailure(name, test, report);
            }
        } else {
            passed++;
        }
    }

    List<String> problems() {
        List<String> all = new ArrayList<>(problems);
        withoutReport.forEach(name -> all.add(name + " belongs to this part, but has not run."));
        if (passed + failed == 0) {
            all.add("A part must run at least one test.");
        }
        return all;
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

    private static List<Path> reportsSince(Instant start) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("."))) {
            return files.filter(it -> REPORT.matcher(it.toString()).matches())
                    .filter(it -> it.toFile().lastModified() >= start.toEpochMilli()).sorted().toList();
        }
    }
}
