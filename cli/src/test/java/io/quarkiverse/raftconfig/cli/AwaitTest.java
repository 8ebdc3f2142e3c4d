package io.quarkiverse.raftconfig.cli;

import static io.quarkiverse.raftconfig.cli.FakeStore.json;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code --await} reports which instances don't use a change, and {@code --await-all} fails for them. */
class AwaitTest {
    private static final String WRITTEN = "{'name':'x','value':'1','revision':7,'appliedOn':['a'],";

    @AutoClose
    private final FakeStore store = new FakeStore();
    private final User user = new User(store.url());

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'notYetOn':['b']                                               | The member b
            'followers':{'count':3,'behind':1,'lost':0}                    | 1 of 3 followers
            'followers':{'count':3,'behind':0,'lost':2}                    | Unknown for 2 of 3 followers
            'usedBy':[{'application':'orders','effect':'restart'}]         | x in orders needs a restart
            'effect':'live','keptBy':['Search']                            | x needs a restart
            'effect':'live','shadowedBy':{'name':'X','source':'Env'}       | x is overridden
            'keptSecrets':['db.password']                                  | db.password keeps its stored value
            'missingSecrets':['db.password']                               | db.password is a secret that the store lacks
            'skipped':[{'name':'y','reason':'is protected'}]               | y was left out
            'drift':[{'name':'y'}]                                         | y was left out
            'othersUnknown':true                                           | other applications
            'effect':'unused'                                              | No running application uses x
            'unchecked':['billing']                                        | billing has not answered
            'planned':{'kind':'BEGIN','at':'2030-01-01T00:00:00Z'}         | only planned
            """)
    void onlyAwaitAllFailsIfAnInstanceMayNotUseTheValue(String fields, String reason) {
        store.answer(json(WRITTEN + fields + "}"));

        User.Run strict = user.run("set", "x", "1", "--await-all");

        assertThat(strict.exitCode()).isEqualTo(7);
        assertThat(strict.out()).startsWith("Revision 7");
        assertThat(strict.err()).contains(reason);
        assertThat(store.writes().getFirst().target()).contains("await=applied");
        assertThat(user.run("set", "x", "1", "--await").exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource({ "--json", "--await", "--await-all" })
    void aBeanThatFailsAfterTheWriteAlwaysFailsTheCommand(String option) {
        store.answer(json(WRITTEN + "'rejectedBy':[{'node':'n','place':'Search','reason':'no'}]}"));

        User.Run run = user.run("set", "x", "1", option);

        assertThat(run.exitCode()).isEqualTo(7);
        assertThat(run.out() + run.err()).containsOnlyOnce("On n, Search fails");
        assertThat(run.err()).contains("not all instances are known to use its values");
    }

    @Test
    void brokenValuesCanBeAcceptedAndALoginThatWasNotTriedIsShown() {
        store.answer(json(WRITTEN + "'notRehearsed':[{'name':'x','code':'not-rehearsed','message':'has got no answer'}]}"));

        assertThat(user.run("set", "x", "1").success()).contains("x has got no answer");
        user.run("set", "x", "1", "--accept=broken").success();

        assertThat(store.writes().get(0).target()).doesNotContain("broken");
        assertThat(store.writes().get(1).target()).contains("broken=accept");
    }

    @Test
    void itSucceedsIfAllUseTheValueAndForADryRun() {
        store.answer(json(WRITTEN + "'effect':'live','notYetOn':[],'followers':{'count':3,'behind':0,'lost':0}}"),
                json("{'name':'x','value':'1','dryRun':true,'effect':'restart'}"));

        assertThat(user.run("set", "x", "1", "--await-all").exitCode()).isZero();
        assertThat(user.run("set", "x", "1", "--await-all", "--dry-run", "--json").exitCode()).isZero();
    }

    @Test
    void aWriteWithoutChangesFailsWhileItsApplicationDoesNotUseTheStoredValues() {
        String unchanged = "{'revision':7,'changes':[],'notYetOn':[]}";
        String applications = "{'applications':[{'name':'orders','builds':[{'restartPending':{'names':['x']},'failed':[]}]}]}";
        store.answer(json(unchanged), json(applications), json(unchanged), json(applications));

        User.Run ofOrders = user.run("set", "x", "1", "--and", "y=2", "--app", "orders", "--await-all", "--json");
        User.Run ofBilling = user.run("set", "x", "1", "--and", "y=2", "--app", "billing", "--await-all", "--json");

        assertThat(ofOrders.exitCode()).isEqualTo(7);
        assertThat(ofOrders.err()).contains("x in orders needs a restart");
        assertThat(ofBilling.exitCode()).isZero();
    }

    @Test
    void aProposalAndAResponseWithoutInstancesAreNotInUse() {
        store.answer(json("{'proposal':{'revision':7}}"), json("{'revision':8}"));

        User.Run proposed = user.run("set", "x", "1", "--await-all", "--json");

        assertThat(proposed.exitCode()).isEqualTo(7);
        assertThat(proposed.out().lines().filter(it -> it.startsWith("{"))).hasSize(1);
        assertThat(user.run("set", "x", "1", "--await-all", "--json").exitCode()).isEqualTo(7);
    }

    @Test
    void awaitShowsLostFollowersAsUnknown() {
        store.answer(json(WRITTEN + "'followers':{'count':3,'behind':0,'lost':2}}"));

        assertThat(user.run("set", "x", "1", "--await").success()).contains("Not in use yet", "Unknown for 2 of 3 followers");
    }
}
