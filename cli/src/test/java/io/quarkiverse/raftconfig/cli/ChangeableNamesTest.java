package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code list --effective} shows all that can be changed, with its type and the effect of a change. */
class ChangeableNamesTest {

    @AutoClose
    private final FakeStore store = new FakeStore();
    private final User user = new User(store.url());

    @BeforeEach
    void runOrders() {
        store.at("/caller", json("{'authenticated':true,'readable':['']}"));
        store.at("/applications", json("{'applications':[{'name':'orders','builds':[{'id':'b'}]}]}"));
        store.at("/applications/orders/effective", json("{'properties':[]}"));
    }

    @Test
    void theOwnPropertiesComeBeforeTheSettings() {
        declare("{'name':'shop.size','value':'3','source':'PropertiesConfigSource[source=application.properties]'},"
                + "{'name':'quarkus.datasource.jdbc.max-size','value':'50','source':'DefaultValuesConfigSource'},"
                + "{'name':'quarkus.log.level','value':'INFO','source':'DefaultValuesConfigSource'}",
                "shop.size integer restart", "db.user text live", "quarkus.datasource.jdbc.max-size integer live",
                "quarkus.datasource.jdbc.max-lifetime duration restart");

        assertThat(user.run("list", "--app", "orders", "--effective").success()).isEqualTo("""
                NAME       VALUE      TYPE     EFFECT   FROM
                db.user    (not set)  text     live
                shop.size  3          integer  restart  application.properties

                SETTING OF QUARKUS                    VALUE      TYPE       EFFECT   FROM
                quarkus.datasource.jdbc.max-lifetime  (not set)  duration   restart
                quarkus.datasource.jdbc.max-size      50         integer    live     a default
                quarkus.log.category."*".level                   log level  live
                quarkus.log.level                     INFO       log level  live     a default
                """);
    }

    @Test
    void aProgramFindsOnlyNamesWithAValueAmongTheProperties() {
        declare("", "db.user text live");

        assertThat(user.run("list", "db.", "--app", "orders", "--effective", "--json").success())
                .contains("\"properties\":[],\"notSet\":[{\"name\":\"db.user\",\"type\":\"text\",\"effect\":\"live\"}]");
        assertThat(user.run("get", "db.user", "--app", "orders", "--effective").failure(5)).contains("no value");
    }

    @Test
    void aNameIsOnlyPartlyLiveIfOnePlaceKeepsItsValue() {
        declare("", "a text live", "a integer restart");

        assertThat(list("a")).containsExactly("a (not set) integer partly live");
    }

    @Test
    void aValueThatIsReadBeforeTheStoreIsNotCalledUnread() {
        declare("{'name':'a','value':'3','source':'PropertiesConfigSource[source=application.properties]'}", "a text unused");

        assertThat(list("a")).containsExactly("a 3 text unused application.properties (a stored value has no effect)");
    }

    @Test
    void aPatternIsListedOnlyIfNoOtherNameStandsForIt() {
        declare("{'name':'a.fees.card.cents','value':'2','source':'DefaultValuesConfigSource'},"
                + "{'name':'a.ports[0]','value':'80','source':'DefaultValuesConfigSource'}",
                "a.fees.*.cents integer live", "a.limits map live", "a.limits.* integer live", "a.pool.size integer live",
                "a.pool.*.size integer live", "a.ports list live", "a.ports[*] integer live", "a.tags list live",
                "a.tags[*] text live");

        assertThat(list("a.")).containsExactly("a.fees.card.cents 2 integer live a default", "a.limits.* integer live",
                "a.pool.size (not set) integer live", "a.ports[0] 80 integer live a default", "a.tags (not set) list live");
    }

    @Test
    void aSettingOfTheEmbeddingApplicationDoesNotHideThatOfAFollower() {
        declare("{'name':'quarkus.x','value':'4','source':'DefaultValuesConfigSource'}", "quarkus.x integer restart");
        store.at("/applications/orders/effective",
                json("{'properties':[{'name':'quarkus.x','value':'7','effective':false,'effect':'unused'}]}"));

        assertThat(list("quarkus.x")).containsExactly("quarkus.x 4 integer restart a default");
    }

    @Test
    void aValueThatTheApplicationDoesNotReportIsNotCalledMissing() {
        store.at("/applications/orders/schema", json("{'declarations':[" + declaration("a text live") + "]}"));

        assertThat(list("a")).containsExactly("a (unknown) text live");
    }

    @Test
    void aUserWhoMayNotReadSharedValuesLearnsThatTheyMayApply() {
        declare("", "a text live");
        store.at("/caller", json("{'authenticated':true,'readable':['%orders.']}"));

        assertThat(list("a")).containsExactly("a (unknown) text live");
        assertThat(user.run("list", "--app", "orders", "--effective").err()).contains("You may not read all shared values");
    }

    private void declare(String deployed, String... declarations) {
        store.at("/applications/orders/schema", json("{'deployed':[" + deployed + "],'declarations':["
                + Stream.of(declarations).map(ChangeableNamesTest::declaration).collect(Collectors.joining(",")) + "]}"));
    }

    /** @param text the name, the kind of the type and the effect */
    private static String declaration(String text) {
        return "{'name':'%s','valueType':{'kind':'%s'},'effect':'%s'}".formatted((Object[]) text.split(" "));
    }

    /** The rows, with one space between their cells. */
    private List<String> list(String prefix) {
        return user.run("list", prefix, "--app", "orders", "--effective").success().lines().skip(1)
                .map(line -> line.replaceAll(" +", " ")).toList();
    }
}
