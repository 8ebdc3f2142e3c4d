package io.quarkiverse.raftconfig.it.stages;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestReportsTest {
    private static final String PASSED = "<testcase classname='ShopTest' name='sells(int)[1]'/>";

    @TempDir
    Path directory;

    @Test
    void aListedTestWithoutAReportFailsThePart() throws Exception {
        assertThat(problems(PASSED, "ShopTest#sells", "ShopTest#refunds"))
                .containsExactly("ShopTest#refunds belongs to this part, but has not run.");
    }

    @Test
    void aTestMayOnlyBeSkippedIfItDoesNotApply() throws Exception {
        String skipped = PASSED + "<testcase classname='ShopTest' name='refunds'><skipped message='%s'/></testcase>";

        assertThat(problems(skipped.formatted("runs by hand, with a till"), "ShopTest#refunds")).isEmpty();
        assertThat(problems(skipped.formatted("curl is missing"), "ShopTest#refunds"))
                .containsExactly("ShopTest#refunds must run in this part, but was skipped: curl is missing");
    }

    @Test
    void aFailedTestFailsThePartEvenIfMavenIgnoresIt() throws Exception {
        assertThat(problems("<testcase classname='ShopTest' name='sells'><error/></testcase>", "ShopTest#sells"))
                .containsExactly("ShopTest#sells has failed.");
    }

    @Test
    void aPartWithoutTestsFails() throws Exception {
        assertThat(problems("")).containsExactly("A part must run at least one test.");
    }

    private List<String> problems(String testCases, String... listed) throws Exception {
        var reports = new TestReports(List.of(listed));
        reports.read(Files.writeString(directory.resolve("TEST-ShopTest.xml"), "<testsuite>" + testCases + "</testsuite>"));
        return reports.problems();
    }
}
