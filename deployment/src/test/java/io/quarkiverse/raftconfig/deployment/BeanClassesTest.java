package io.quarkiverse.raftconfig.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.ws.rs.Path;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.jandex.Index;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import io.quarkus.arc.Lock;
import io.quarkus.deployment.index.IndexWrapper;
import io.quarkus.deployment.index.PersistentClassIndex;
import io.quarkus.runtime.StartupEvent;

/** Which classes can be created anew without harm, and what the build says about the others. */
@SuppressWarnings("unused")
class BeanClassesTest {
    private static Index index;
    private static BeanClasses classes;

    @BeforeAll
    static void indexTheClasses() throws IOException {
        index = Index.of(BeanClassesTest.class.getDeclaredClasses());
        classes = new BeanClasses(index,
                new IndexWrapper(index, BeanClassesTest.class.getClassLoader(), new PersistentClassIndex()));
    }

    @Test
    void injectedAndImmutableFieldsAreNoState() {
        assertThat(why(Stateless.class, true)).isNull();
        assertThat(why(OwnFieldOnly.class, false)).isNull();
    }

    @Test
    void anyOtherFieldMayBeState() {
        assertThat(why(Counting.class, true)).isEqualTo("its field count may have state");
        assertThat(why(Inheriting.class, true)).isEqualTo("its field count may have state");
        assertThat(why(Collecting.class, true)).isEqualTo("its field seen may have state");
        assertThat(why(Owning.class, true)).isEqualTo("its field counting gets a @Dependent bean that may have state");
        assertThat(why(OwningAProduct.class, true)).isEqualTo("its field log gets a @Dependent bean that may have state");
    }

    @Test
    void whatHappensOnceMustNotHappenAgain() {
        assertThat(why(Polling.class, true)).isEqualTo("it uses Executor only while it is created");
        assertThat(why(Initialized.class, true)).isEqualTo("it has @PostConstruct");
        assertThat(why(Starting.class, true)).isEqualTo("it observes StartupEvent");
        assertThat(why(Producing.class, true)).startsWith("it produces beans");
        assertThat(why(Closing.class, true)).isEqualTo("it implements AutoCloseable, which is called once");
    }

    @Test
    void twoInstancesMustNotHaveTwoLocks() {
        assertThat(why(Synchronized.class, true)).startsWith("pay() is synchronized");
        assertThat(why(Locked.class, true)).startsWith("it has @Lock");
    }

    @Test
    void aSingletonGetsAProxyOnlyIfItIsAResourceWhoseFieldsNobodyReads() {
        assertThat(why(Stateless.class, false)).contains("may rely on having no proxy");
        assertThat(why(Settings.class, false)).contains("other classes may read its field limit");
        assertThat(why(Settings.class, true)).isNull();
    }

    @Test
    void aSubclassMustNotInheritTheScope() {
        assertThat(why(Parent.class, true)).endsWith("Child would inherit its scope");
    }

    private static @Nullable String why(Class<?> type, boolean hasProxy) {
        return classes.whyItMustStay(index.getClassByName(type), hasProxy);
    }

    static class Stateless {
        private static int shared;
        private final Duration timeout = Duration.ZERO;
        private final List<String> hosts;
        private final Settings other;
        @ConfigProperty(name = "a")
        String greeting;
        @Inject
        Config config;

        Stateless(@ConfigProperty(name = "hosts") List<String> hosts, Settings settings) {
            this.hosts = hosts;
            this.other = settings;
        }

        int limit() {
            return other.limit;
        }
    }

    @Path("own")
    static class OwnFieldOnly {
        @ConfigProperty(name = "a")
        String greeting;
    }

    @Path("settings")
    static class Settings {
        @ConfigProperty(name = "limit")
        int limit;
    }

    @Dependent
    static class Counting {
        int count;
    }

    static class Inheriting extends Counting {
    }

    static class Collecting {
        private final List<String> seen = new ArrayList<>();
        private final List<String> hosts;

        Collecting(@ConfigProperty(name = "hosts") List<String> hosts) {
            this.hosts = hosts;
        }
    }

    static class Owning {
        @Inject
        Counting counting;
    }

    static class OwningAProduct {
        @Inject
        StringBuilder log;
    }

    static class Producing {
        @Produces
        StringBuilder log() {
            return new StringBuilder();
        }
    }

    static class Polling {
        Polling(Executor executor) {
        }
    }

    static class Initialized {
        @PostConstruct
        void load() {
        }
    }

    static class Starting {
        void start(@Observes StartupEvent event) {
        }
    }

    static class Closing implements AutoCloseable {
        @Override
        public void close() {
        }
    }

    static class Synchronized {
        synchronized void pay() {
        }
    }

    @Lock
    static class Locked {
    }

    static class Parent {
    }

    static class Child extends Parent {
    }
}
