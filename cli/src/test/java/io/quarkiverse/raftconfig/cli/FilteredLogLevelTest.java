package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** If another setting keeps a new log level from showing, the write says how to lower that setting. */
class FilteredLogLevelTest {

    @AutoClose
    private final FakeStore store = new FakeStore();
    private final User user = new User(store.url());

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            quarkus.log.console.level | application.properties | 250 | raft-config set quarkus.log.console.level DEBUG
            %prod.quarkus.log.file.level | application.properties | 250 | raft-config set quarkus.log.file.level DEBUG
            %prod.quarkus.log.file.level | raft-config | 270 | raft-config set %prod.quarkus.log.file.level DEBUG
            quarkus.log.console.level | EnvConfigSource | 300 | from an environment variable, which wins against the store
            quarkus.log.handler.file.audit.level | application.properties | 250 | can't be stored. Set it to DEBUG in
            quarkus.log.min-level | BuildTime RunTime Fixed | 2147483647 | and build the application again
            """)
    void theWayDependsOnTheSettingAndItsSource(String setting, String source, long ordinal, String way) {
        store.answer(json("{'name':'quarkus.log.level','value':'DEBUG','revision':7,'effect':'live',"
                + "'shadowedBy':{'name':'" + setting + "','source':'" + source + "','ordinal':" + ordinal + "}}"));

        String printed = user.run("set", "quarkus.log.level", "DEBUG").success();

        assertThat(printed).contains("overridden by " + setting, way);
        assertThat(printed.contains("raft-config set")).isEqualTo(way.startsWith("raft-config set"));
    }

    @Test
    void aLevelThatTheEnvironmentOverridesIsNotFiltered() {
        store.answer(json("{'name':'quarkus.log.level','value':'DEBUG','revision':7,'effect':'live',"
                + "'shadowedBy':{'name':'%prod.quarkus.log.level','source':'EnvConfigSource','ordinal':300}}"));

        assertThat(user.run("set", "quarkus.log.level", "DEBUG").success().lines()).singleElement().asString()
                .contains("overridden by an environment variable");
    }
}
