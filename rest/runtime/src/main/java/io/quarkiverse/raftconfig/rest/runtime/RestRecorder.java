package io.quarkiverse.raftconfig.rest.runtime;

import java.util.Set;

import org.eclipse.microprofile.config.ConfigProvider;

import io.quarkiverse.raftconfig.cluster.node.Node;
import io.quarkiverse.raftconfig.messages.RaftConfigLog;
import io.quarkiverse.raftconfig.rest.ApiResource;
import io.quarkiverse.raftconfig.rest.ConsoleHandler;
import io.quarkiverse.raftconfig.rest.RequestFilter;
import io.quarkiverse.raftconfig.rest.access.AdminLogin;
import io.quarkiverse.raftconfig.rest.access.Authentication;
import io.quarkiverse.raftconfig.rest.access.PasswordSettings;
import io.quarkiverse.raftconfig.rest.cluster.ExtensionVersion;
import io.quarkiverse.raftconfig.runtime.RaftConfigHolder;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.RuntimeValue;
import io.quarkus.runtime.annotations.Recorder;
import io.quarkus.runtime.configuration.MemorySize;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;

/** Starts the HTTP API with the application. */
@Recorder
public class RestRecorder {
    /** The handler for all requests to the API. The parameters are those of {@link RequestFilter.Scope}. */
    public Handler<RoutingContext> requestFilter(String path, boolean secured, boolean hasBlockingFilters) {
        long bodyBytesMax = ConfigProvider.getConfig()
                .getOptionalValue("quarkus.http.limits.max-body-size", MemorySize.class)
                .map(MemorySize::asLongValue).orElse(Long.MAX_VALUE);
        RequestFilter.Scope scope = new RequestFilter.Scope(path, secured, bodyBytesMax, hasBlockingFilters);
        return context -> Arc.container().instance(RequestFilter.class).get().handle(context, scope);
    }

    /** The handler for the API that runs before the login of the application. */
    public Handler<RoutingContext> adminCredentials() {
        return context -> {
            Arc.container().instance(Authentication.class).get().takeAdminPassword(context, false);
            context.next();
        };
    }

    /** The same for the console. The parameters are those of {@link ConsoleHandler.Site}. */
    public Handler<RoutingContext> consoleAdminCredentials(String path, Set<String> files) {
        ConsoleHandler.Site site = new ConsoleHandler.Site(path, files, true);
        return context -> Arc.container().instance(ConsoleHandler.class).get().takeAdminCredentials(context, site);
    }

    /** The handler that runs before Quarkus REST. */
    public Handler<RoutingContext> showAdmin() {
        return context -> {
            AdminLogin.show(context);
            context.next();
        };
    }

    /** The handler that runs before routes of the application. */
    public Handler<RoutingContext> hideAdmin() {
        return context -> {
            AdminLogin.hide(context);
            context.next();
        };
    }

    /** The first handler for all requests. It runs again after a reroute. */
    public Handler<RoutingContext> forgetAdmin() {
        return context -> {
            AdminLogin.forget(context);
            context.next();
        };
    }

    /** Lets requests with the password of {@code admin} skip to {@code handler}. */
    public Handler<RoutingContext> onlyForAdmin(Handler<RoutingContext> handler) {
        return context -> {
            if (AdminLogin.identityOf(context) == null) {
                context.next();
            } else {
                handler.handle(context);
            }
        };
    }

    /** The handler that rejects requests without valid credentials, before {@link #requestFilter}. */
    public Handler<RoutingContext> authentication() {
        return context -> Arc.container().instance(RequestFilter.class).get().authenticate(context);
    }

    /** The handler for requests with invalid credentials, if Quarkus checks credentials before routing. */
    public Handler<RoutingContext> failureHandler() {
        return context -> Arc.container().instance(RequestFilter.class).get().handleFailure(context);
    }

    /** The handler for the web console. The parameters are those of {@link ConsoleHandler.Site}. */
    public Handler<RoutingContext> console(String path, Set<String> files, boolean secured) {
        ConsoleHandler.Site site = new ConsoleHandler.Site(path, files, secured);
        return context -> Arc.container().instance(ConsoleHandler.class).get().handle(context, site);
    }

    /** The handler for the page of the console, if Quarkus could not check credentials before routing. */
    public Handler<RoutingContext> consoleFailure() {
        return context -> Arc.container().instance(ConsoleHandler.class).get().handleFailure(context);
    }

    public RuntimeValue<ExtensionVersion> version(String version) {
        return new RuntimeValue<>(new ExtensionVersion(version));
    }

    /** Lets other nodes ask for what only the application on this node knows. */
    public void answerPeers() {
        RaftConfigHolder.ifMember(member -> member.answerPeers(question -> Uni.createFrom()
                .deferred(() -> Arc.container().instance(ApiResource.class).get().answer(question))
                .runSubscriptionOn(member.workers()).subscribeAsCompletionStage()));
    }

    /** Called if the API does not authenticate its callers: nobody could tell two people from one. */
    public void turnOffApprovals() {
        if (RaftConfigHolder.isRunning() && RaftConfigHolder.nameRules().haveApprovals()) {
            RaftConfigHolder.nameRules().turnOffApprovals();
            RaftConfigLog.LOG.approvalWithoutSecurity();
        }
    }

    /** Called in production if the API does not authenticate its callers. */
    public void warnOfMissingSecurity() {
        if (RaftConfigHolder.isRunning() && RaftConfigHolder.rightsAreSet()) {
            RaftConfigLog.LOG.rightsWithoutSecurity();
        } else if (RaftConfigHolder.isRunning()) {
            RaftConfigLog.LOG.apiWithoutSecurity();
        }
    }

    /**
     * Called if the API needs a login.
     *
     * @param hasSecurity whether the application has a security extension. It may still have no login
     */
    public void checkAdminPassword(boolean hasSecurity) {
        if (!RaftConfigHolder.isRunning()) {
            return;
        }
        if (RaftConfigHolder.adminPassword().isPresent()) {
            PasswordSettings.check(ConfigProvider.getConfig(), PasswordSettings.OF_ADMIN);
        } else if (hasSecurity) {
            RaftConfigLog.LOG.apiWithoutAdmin();
        } else {
            RaftConfigLog.LOG.apiWithoutLogin();
        }
    }

    /** Loads the classes of the first write, which takes 0.1 s. The start does not wait for this. */
    public void warmUpApi() {
        if (RaftConfigHolder.isRunning() && LaunchMode.current() == LaunchMode.NORMAL) {
            Uni.createFrom().deferred(() -> Arc.container().instance(ApiResource.class).get().rehearse())
                    .runSubscriptionOn(Arc.container().instance(Node.class).get().workers())
                    .subscribe().with(response -> {
                    }, startFailed -> {
                        // If the application is already stopping, for instance because its port is in use, it logs the reason.
                    });
        }
    }
}
