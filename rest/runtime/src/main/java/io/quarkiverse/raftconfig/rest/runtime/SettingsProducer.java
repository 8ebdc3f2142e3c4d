package io.quarkiverse.raftconfig.rest.runtime;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.ConfigProvider;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.rest.access.AdminLogin;
import io.quarkiverse.raftconfig.rest.access.ApplicationRoles;
import io.quarkiverse.raftconfig.rest.access.PlainHttp;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.access.Roles;
import io.quarkiverse.raftconfig.rest.applications.TokenSettings;
import io.quarkiverse.raftconfig.rest.cluster.ConsoleSettings;
import io.quarkiverse.raftconfig.rest.cluster.DiskSpace;
import io.quarkiverse.raftconfig.rest.http.MemoryBudget;
import io.quarkiverse.raftconfig.rest.http.StreamIntervals;
import io.quarkiverse.raftconfig.runtime.RaftConfigHolder;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigSettings.Rights;
import io.quarkus.arc.DefaultBean;
import io.quarkus.arc.Unremovable;
import io.quarkus.runtime.configuration.ConfigUtils;

/** Provides the settings of the HTTP API as beans. */
@Singleton
public class SettingsProducer {
    /** From {@code quarkus.raft-config.rights.*}. */
    @Produces
    @Singleton
    Roles roles(Node node) {
        Rights rights = RaftConfigHolder.rights();
        return new Roles(rights.read(), rights.write(), rights.admin(), byPrefix(rights, Rights.Prefix::read),
                byPrefix(rights, Rights.Prefix::write), RaftConfigHolder.nameRules(),
                rights.approve().orElse(null), applicationRoles(rights.applications(), node));
    }

    @Produces
    @Singleton
    @Unremovable
    AdminLogin adminLogin() {
        return new AdminLogin(RaftConfigHolder.adminPassword().orElse(null), RaftConfigHolder.rights().admin());
    }

    @Produces
    @Singleton
    PlainHttp plainHttp() {
        return new PlainHttp(RaftConfigHolder.console().insecure());
    }

    private static ApplicationRoles applicationRoles(Rights.Applications settings, Node node) {
        List<ApplicationRoles.Pattern> patterns = new ArrayList<>();
        settings.read().orElse(List.of()).forEach(it -> patterns.add(ApplicationRoles.Pattern.of(it, Right.READ)));
        settings.write().orElse(List.of()).forEach(it -> patterns.add(ApplicationRoles.Pattern.of(it, Right.WRITE)));
        settings.own().orElse(List.of()).forEach(it -> patterns.add(ApplicationRoles.Pattern.of(it, Right.OWN)));
        Set<String> reserved = new HashSet<>(ConfigUtils.getProfiles());
        if (!node.isFollower()) {
            RaftConfigHolder.application().ifPresent(reserved::add);
        }
        return new ApplicationRoles(patterns, settings.profiles(), reserved,
                () -> node.state().visible().tokens().stream().map(StoredToken::scope).toList());
    }

    @Produces
    @Singleton
    TokenSettings tokenSettings() {
        return new TokenSettings(RaftConfigHolder.rights().applications().profiles(),
                RaftConfigHolder.followers().port().orElse(0));
    }

    private static Map<String, List<String>> byPrefix(Rights rights, Function<Rights.Prefix, Optional<List<String>>> which) {
        Map<String, List<String>> roles = new TreeMap<>();
        rights.prefixes().forEach((prefix, of) -> which.apply(of).ifPresent(list -> roles.put(prefix, list)));
        return roles;
    }

    @Produces
    @Singleton
    ConsoleSettings consoleSettings() {
        RaftConfigSettings.Console console = RaftConfigHolder.console();
        Optional<String> named = RaftConfigHolder.application();
        String application = named
                .or(() -> ConfigProvider.getConfig().getOptionalValue("quarkus.application.name", String.class))
                .orElse("application");
        List<String> profiles = Stream.concat(named.stream(), ConfigUtils.getProfiles().stream()).distinct().toList();
        return new ConsoleSettings(application, profiles, console.color().orElse(null), console.otherValues(),
                RaftConfigHolder.startupValues().orElse(null), RaftConfigHolder.storeName().orElse(null),
                RaftConfigHolder.webhooks().hosts().isPresent());
    }

    @Produces
    @Singleton
    DiskSpace diskSpace() {
        return new DiskSpace(RaftConfigHolder.dataDirectory());
    }

    /** Tests replace it with a smaller one. */
    @Produces
    @Singleton
    @DefaultBean
    MemoryBudget memoryBudget(Node node) {
        return new MemoryBudget(Runtime.getRuntime().maxMemory(), node.workers());
    }

    /** Tests replace them with shorter ones. */
    @Produces
    @Singleton
    @DefaultBean
    StreamIntervals streamIntervals() {
        return StreamIntervals.DEFAULTS;
    }
}
