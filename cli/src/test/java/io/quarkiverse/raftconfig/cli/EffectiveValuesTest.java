package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        assertThat(user.run("list", "--app", "orders", "--effective").success()).startsWith("""
                NAME      VALUE     TYPE     EFFECT   FROM
                file      1         unknown  unknown  application.properties
                mounted   2         unknown  unknown  config/application.properties
                own       5         unknown  unknown  its own stored value
                tried     (hidden)  unknown  unknown  an unknown source (it overrides the stored %orders.tried)
                variable  (hidden)  unknown  unknown  an environment variable (it overrides the stored variable)
                """);
    }

    @Test
    void aFilteredLogLevelShowsTheLevelThatApplies() {
        store.at("/applications/orders/effective", json("""
                {'properties':[{'name':'%orders.quarkus.log.level','value':'TRACE','effective':false,
                 'shadowedBy':{'name':'quarkus.log.min-level','source':'BuildTime RunTime Fixed','value':'DEBUG'}}]}"""));

        assertThat(user.run("list", "--app", "orders", "--effective").success()).containsPattern(
                "quarkus.log.level +DEBUG +log level +live +quarkus.log.min-level \\(it overrides the stored %orders.quarkus.log.level\\)");
    }

    @Test
    void aBeanThatIgnoresTheStoredValueIsNamed() {
        store.at("/applications/orders/effective", json("""
                {'properties':[{'name':'file','value':'5','effective':false,'effect':'unused','ignoredBy':['Early#file']},
                 {'name':'own','value':'6','effective':true,'effect':'live','ignoredBy':['Filter']}]}"""));
        assertThat(list("file")).containsExactly("file 1 application.properties (Early#file ignores the stored value)");
        assertThat(list("own")).containsExactly("own 6 a shared value (Filter ignores the stored value)");

        store.answer(json("{'name':'file','value':'5','revision':7,'effect':'unused','ignoredBy':['Early#file']}"));
        assertThat(user.run("set", "file", "5").success()).contains("(ignored by Early#file: that code runs before");
    }

    @Test
    void anInstanceWithStartupValuesDoesNotUseTheStoredValue() {
        store.at("/applications/orders/effective", json("""
                {'properties':[{'name':'file','value':'5','effective':false,
                 'shadowedBy':{'name':'file','source':'quarkus.raft-config.startup.values'}}]}"""));

        startOrdersWith("none");
        assertThat(list("file")).containsExactly("file 1 application.properties (it overrides the stored file)");

        startOrdersWith("41");
        assertThat(list("file")).containsExactly("file (hidden) the setting startup.values (it overrides the stored file)");
        assertThat(get("file").failure(1)).contains("a was started with quarkus.raft-config.startup.values=41");
    }

    private void startOrdersWith(String values) {
        store.at("/applications", json("{'applications':[{'name':'orders','builds':[{'id':'b','instances':1,"
                + "'startupValues':[{'node':'a','values':'" + values + "'}]}]}]}"));
    }

    @Test
    void printsOneValueOnlyIfItIsKnown() {
        assertThat(user.run("get", "own", "--app", "orders", "--effective", "--json").success())
                .startsWith("{\"value\":\"5\",\"name\":\"own\",\"origin\":\"own\",\"storedAs\":\"%orders.own\",");
        assertThat(user.run("get", "tried", "--app", "orders", "--effective").failure(1)).contains("can't be shown");
        assertThat(user.run("get", "other", "--app", "orders", "--effective").failure(5)).contains("reports no value");
        assertThat(user.run("get", "own", "--app", "mail", "--effective").failure(5)).contains("No instance of mail runs");
    }

    @Test
    void aListOfAYamlFileIsShownOnce() {
        storeForYaml("");

        assertThat(list("countries")).containsExactly("countries DE,AT application.yaml");
        assertThat(get("countries").success()).isEqualTo("DE,AT\n");
        assertThat(get("countries[1]").success()).isEqualTo("AT\n");
    }

    @Test
    void aStoredListHidesTheDeployedElements() {
        storeForYaml("{'name':'%orders.countries','value':'FR','effective':true}");

        assertThat(list("countries")).containsExactly("countries FR its own stored value");
        assertThat(list("countries[")).isEmpty();
        assertThat(store.requests()).last().extracting(FakeStore.Received::target).asString().contains("prefix=countries&");
        assertThat(get("countries[1]").failure(5)).contains("run list countries --app orders --effective");
    }

    @Test
    void aStoredElementHidesTheDeployedListButNotItsOtherElements() {
        storeForYaml("{'name':'%orders.countries[0]','value':'FR','effective':true}");

        assertThat(list("countries")).containsExactly("countries[0] FR its own stored value",
                "countries[1] AT application.yaml");
        assertThat(get("countries").failure(5)).contains("run list countries --app orders --effective");
    }

    @Test
    void aFormThatIsNotReadHidesNothing() {
        storeForYaml("{'name':'countries[5]','value':'FR','effective':true,'effect':'unused'}");

        assertThat(list("countries")).containsExactly("countries DE,AT application.yaml",
                "countries[5] FR a shared value (the application does not read it)");
    }

    @Test
    void anOverrideInTheOtherFormIsShownUnderItsOwnName() {
        storeForYaml("{'name':'countries','value':'FR','effective':false,"
                + "'shadowedBy':{'name':'countries[0]','source':'EnvConfigSource','ordinal':300}}");

        assertThat(list("countries")).extracting(line -> line.substring(0, line.indexOf(' '))).containsExactly("countries[0]",
                "countries[1]");
    }

    @Test
    void aStoredMapHidesTheDeployedEntriesUnlessAMappingReadsThem() {
        storeForYaml("{'name':'fees','value':'cash=0','effective':true},{'name':'shop.rates','value':'x=1','effective':true}");

        assertThat(list("fees")).containsExactly("fees cash=0 a shared value");
        assertThat(list("shop.rates.")).containsExactly("shop.rates.de 5 application.yaml");
    }

    /** @param stored the stored properties, as an application with this file sees them */
    private void storeForYaml(String stored) {
        String deployed = Stream.of("countries=DE,AT", "countries[0]=DE", "countries[1]=AT", "fees.card=2", "shop.rates.de=5")
                .map(it -> "{'name':'%s','value':'%s','source':'YamlConfigSource[source=application.yaml]','ordinal':255}"
                        .formatted((Object[]) it.split("=")))
                .collect(Collectors.joining(","));
        store.at("/applications/orders/schema", json("{'deployed':[" + deployed + "],'mappings':[{'prefix':'shop'}],"
                + "'declarations':[{'name':'fees','type':'java.util.Map'},{'name':'shop.rates','type':'java.util.Map'}]}"));
        store.at("/applications/orders/effective", json("{'properties':[" + stored + "]}"));
    }

    /** The name, the value and the source of each row, with one space between them. */
    private List<String> list(String prefix) {
        return user.run("list", prefix, "--app", "orders", "--effective").success().lines().skip(1)
                .map(line -> line.split(" {2,}", -1)).map(cells -> cells[0] + " " + cells[1] + " " + cells[4]).toList();
    }

    private User.Run get(String name) {
        return user.run("get", name, "--app", "orders", "--effective");
    }
}
