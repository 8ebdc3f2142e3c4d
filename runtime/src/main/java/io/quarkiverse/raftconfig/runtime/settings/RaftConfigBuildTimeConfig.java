package io.quarkiverse.raftconfig.runtime.settings;

import java.util.List;
import java.util.Optional;
import java.util.Set;

import io.quarkus.runtime.annotations.ConfigDocDefault;
import io.quarkus.runtime.annotations.ConfigPhase;
import io.quarkus.runtime.annotations.ConfigRoot;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** Settings that are fixed when the application is built. Quarkus logs a warning if one has another value at the start. */
@ConfigMapping(prefix = "quarkus.raft-config")
@ConfigRoot(phase = ConfigPhase.BUILD_AND_RUN_TIME_FIXED)
public interface RaftConfigBuildTimeConfig {
    /**
     * Whether the application has a node. With `false` this extension adds nothing: no port, config source, bean, HTTP API or
     * health check. Code that must also work then injects `Instance<ConfigStore>`. Live values keep what was deployed.
     */
    @WithDefault("true")
    boolean enabled();

    /**
     * What gets new values without a restart or a change of code: `safe`, `all`, or a list of `beans`, `mappings`,
     * `rest-clients`, `jobs`, `pools`, `caches` and `fault-tolerance`. Their settings of Quarkus can then be stored. Those of
     * Fault Tolerance need a restart.
     */
    Optional<Set<Live>> live();

    /**
     * Classes whose beans `live` leaves as they are, by their full names: `org.acme.Shop`, `org.acme.Shop$Till`. This includes
     * their subtypes, and the beans that inject one of them as a `@Dependent` bean. An unknown class fails the build.
     */
    Optional<List<String>> liveExclude();

    /**
     * Prefixes of settings that can be stored for this application, such as
     * `quarkus.datasource,quarkus.otel,kafka`. They take effect at the next start. A writer of these settings has the power
     * of someone who edits that part of the deployed configuration. Authentication, TLS, logging and this extension stay
     * protected.
     * CORS opens only if a prefix names it. Most timeouts, sizes and limits can be stored without this setting.
     */
    @ConfigDocDefault("none")
    Optional<List<String>> open();

    /**
     * Whether `quarkus-raft-config-openfeature` evaluates flags in this application. With `false` it adds no beans, only checks
     * the flags of followers, and accepts other values below `flags.`. The ready-made store is built that way.
     */
    @WithDefault("true")
    boolean evaluateFlags();

    /** The HTTP API. */
    Rest rest();

    /** The health checks. */
    Health health();

    default boolean makesLive(Live part) {
        return live().filter(it -> it.contains(part) || it.contains(Live.ALL)).isPresent() || holdsNames();
    }

    default boolean holdsNames() {
        return live().filter(it -> it.contains(Live.SAFE)).isPresent();
    }

    enum Live {
        /** As `all`, but a property is live only if all places that have read it are. */
        SAFE,
        /** Everything below. */
        ALL,
        /** Beans with plain `@ConfigProperty` fields or parameters, if they have no state that a new instance would lose. */
        BEANS,
        /** Injected `@ConfigMapping` interfaces. */
        MAPPINGS,
        /** The address, timeouts and headers of injected REST clients. */
        REST_CLIENTS,
        /** `every` and `cron` of `@Scheduled`. */
        JOBS,
        /** The sizes and timeouts of JDBC pools. */
        POOLS,
        /** The size and expiry of Caffeine caches. */
        CACHES,
        /** `quarkus.fault-tolerance.*` can be stored, and applies after a restart. */
        FAULT_TOLERANCE
    }

    interface Rest {
        /** Whether the application serves the HTTP API. */
        @ConfigDocDefault("false; true in local dev mode and tests")
        Optional<Boolean> enabled();

        /**
         * The path of the HTTP API, below `quarkus.http.root-path` and `quarkus.rest.path`. The version, `/v1`, is appended.
         */
        @WithDefault("/raft-config")
        String path();

        /**
         * Who may use the HTTP API. `required`: the user of `admin-password`, and those users of the application's own
         * login who have a role of `quarkus.raft-config.rights`. `none`: anyone who reaches the port may read and
         * change every property.
         */
        @ConfigDocDefault("required; none in local dev mode and tests")
        Optional<RestSecurity> security();

        /**
         * Whether the application serves the web console, a page that uses the HTTP API. It has the path of the HTTP API,
         * without the version: `/raft-config/`. If the application has a page or resource of its own there, that one is served.
         * With the path `/` there is no console.
         */
        @WithDefault("true")
        boolean console();

        /** Whether the OpenAPI document of the application, with `quarkus-smallrye-openapi`, describes the HTTP API too. */
        @WithDefault("false")
        boolean openapi();

        /** Where the application logs out a user who opens this path, such as `/logout`. The console then has a link to it. */
        @ConfigDocDefault("quarkus.oidc.logout.path")
        Optional<String> logout();
    }

    interface Health {
        /** Whether the node's health checks are registered; they also need the extension `quarkus-smallrye-health`. */
        @WithDefault("true")
        boolean enabled();
    }

    enum RestSecurity {
        /** Authenticated callers with a role that has the right. */
        REQUIRED,
        /** Anyone who reaches the port may read and change every property. */
        NONE
    }
}
