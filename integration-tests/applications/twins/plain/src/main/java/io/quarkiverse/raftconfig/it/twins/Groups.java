package io.quarkiverse.raftconfig.it.twins;

import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

import io.quarkus.logging.Log;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.config.ConfigMapping;

/** Code that keeps a part of a mapping, and code that only logs a value. */
@Singleton
class Groups implements Shapes {
    @Inject
    Partner partner;
    @Inject
    Login login;
    @Inject
    Address address;
    @Inject
    Database database;
    @Inject
    Sizes sizes;
    @Inject
    Workers workers;
    @Inject
    Announcer announcer;

    @Override
    public void behavior(Report report) {
        report.add("partner.api.url", () -> partner.api().url());
        report.add("partner.api.user", () -> partner.api().user() + " and " + login.user());
        report.add("partner.host", () -> partner.host() + " and " + address.text());
        report.add("partner.motto", partner::motto);
        report.add("partner.db.schema", () -> partner.db().schema() + " and " + database.settings().schema());
        report.add("partner.dry-run", partner::dryRun);
        report.add("sizes.threads", () -> sizes.threads() + " and " + workers.threads());
        report.add("banner.text", workers::banner);
        report.add("announcer.text", announcer::text);
    }

    @ConfigMapping(prefix = "partner")
    interface Partner {
        Api api();

        Db db();

        String host();

        String motto();

        boolean dryRun();

        default String address() {
            return "http://" + host();
        }

        interface Api {
            String url();

            String user();
        }

        interface Db {
            String schema();
        }
    }

    record Login(String user) {
    }

    record Address(String text) {
    }

    record Database(Partner.Db settings) {
    }

    static class Producers {
        @Produces
        @Singleton
        Login login(Partner partner) {
            return new Login(partner.api().user());
        }

        @Produces
        @Singleton
        Address address(Partner partner) {
            return new Address(partner.address());
        }

        @Produces
        @Singleton
        Database database(Partner partner) {
            return new Database(partner.db());
        }
    }

    @ApplicationScoped
    static class Sizes {
        @ConfigProperty(name = "sizes.threads")
        int threads;

        int threads() {
            return threads;
        }
    }

    @ApplicationScoped
    static class Banner {
        @ConfigProperty(name = "banner.text")
        String text;

        String text() {
            return text;
        }
    }

    /** Its start logs two values, and keeps a third. */
    @Singleton
    static class Workers {
        private volatile @Nullable ThreadPoolExecutor pool;

        @Inject
        Banner banner;

        void start(@Observes StartupEvent start, Partner partner, Sizes sizes) {
            if (partner.dryRun()) {
                Log.warn("dry run");
            }
            Log.infof("Starting %s", banner.text());
            pool = (ThreadPoolExecutor) Executors.newFixedThreadPool(sizes.threads());
        }

        int threads() {
            return Objects.requireNonNull(pool).getCorePoolSize();
        }

        String banner() {
            return banner.text();
        }
    }

    /** Its start only logs its own field. */
    @ApplicationScoped
    static class Announcer {
        @ConfigProperty(name = "announcer.text")
        String text;

        void start(@Observes StartupEvent start) {
            Log.info("Announcing " + text);
        }

        String text() {
            return text;
        }
    }
}
