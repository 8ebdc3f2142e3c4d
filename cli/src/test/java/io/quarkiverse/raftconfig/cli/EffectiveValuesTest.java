package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code --effective} shows only values that the application gets. */
class EffectiveValuesTest {
    @AutoClose
    private final FakeStore store = new FakeStore();
    private final User user = new User(store.url());

    @BeforeEach
    void runOrders() {
        store.at("/applications", json("{'applications':[{'name':'orders','builds':[{'id':'b'}]}],'notRunning':['mail']}"));
        store.at("/applications/orders/schema",
                json("""
                        {'deployed':[{'name':'file','value':'1','source':'PropertiesConfigSource[source=application.properties]','ordinal':250},
                         {'name':'mounted','value':'2','source':'PropertiesConfigSource[source=application.properties]','ordinal':260},
                         {'name':'own','value':'3','source':'DefaultValuesConfigSource'},
                         {'name':'tried','value':'4','source':'DefaultValuesConfigSource'},
                         {'name':'variable','masked':true,'source':'EnvConfigSource','ordinal':300},
                         {'name':'quarkus.log.level','value':'INFO','source':'Runtime Values'}]}"""));
        store.at("/applications/orders/effective",
                json("""
                        {'properties':[{'name':'%orders.own','value':'5','effective':true},
                         {'name':'%orders.tried','value':'6','effective':false},
                         {'name':'own','value':'7','effective':false,'shadowedBy':{'source':'raft-config'}},
                         {'name':'variable','value':'8','effective':false,'shadowedBy':{'source':'EnvConfigSource','ordinal':300}}]}"""));
    }

    @Test
    void listsEachValueWithItsOrigin() {
        assertThat(user.run("list", "--app", "orders", "--effective").success()).isEqualTo("""
                NAME      VALUE     FROM
                file      1         application.properties
                mounted   2         config/application.properties
                own       5         its own stored value
                tried     (hidden)  an unknown source (it overrides the stored %orders.tried)
                variable  (hidden)  an environment variable (it overrides the stored variable)
                """);
    }

    @Test
    void aFilteredLogLevelShowsTheLevelThatApplies() {
        store.at("/applications/orders/effective", json("""
                {'properties':[{'name':'%orders.quarkus.log.level','value':'TRACE','effective':false,
                 'shadowedBy':{'name':'quarkus.log.min-level','source':'BuildTime RunTime Fixed','value':'DEBUG'}}]}"""));

        assertThat(user.run("list", "--app", "orders", "--effective").success()).containsPattern(
                "quarkus.log.level +DEBUG +quarkus.log.min-level \\(it overrides the stored %orders.quarkus.log.level\\)");
    }

    @Test
    void printsOneValueOnlyIfItIsKnown() {
        assertThat(user.run("get", "own", "--app", "orders", "--effective", "--json").success())
                .isEqualTo("{\"value\":\"5\",\"name\":\"own\",\"origin\":\"own\",\"storedAs\":\"%orders.own\"}\n");
        assertThat(user.run("get", "tried", "--app", "orders", "--effective").failure(1)).contains("can't be shown");
        assertThat(user.run("get", "other", "--app", "orders", "--effective").failure(5)).contains("reports no value");
        assertThat(user.run("get", "own", "--app", "mail", "--effective").failure(5)).contains("No instance of mail runs");
    }
}
