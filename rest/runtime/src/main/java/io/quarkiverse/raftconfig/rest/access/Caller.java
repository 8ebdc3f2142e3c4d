package io.quarkiverse.raftconfig.rest.access;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.PropertyOwners;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.http.Problem;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;
import io.quarkiverse.raftconfig.writes.CallerName;
import io.quarkiverse.raftconfig.writes.client.SharedPermits;
import io.quarkiverse.raftconfig.writes.model.AuditLog;
import io.quarkiverse.raftconfig.writes.model.WriteRights;
import io.quarkus.security.identity.SecurityIdentity;
import io.smallrye.mutiny.Uni;
import io.vertx.ext.web.RoutingContext;

/**
 * The caller of a request, and their rights. Check the rights before reading the state: otherwise a condition, an ETag or a
 * status could reveal values that the caller must not see.
 *
 * @param name empty if unknown
 * @param identity null if unknown
 */
public record Caller(String name, Rights rights, @Nullable SecurityIdentity identity) implements WriteRights {

    private static final String KEY = Caller.class.getName();

    /** @param roles null if everyone has all rights */
    static Caller of(@Nullable SecurityIdentity identity, @Nullable Roles roles) {
        if (identity == null || identity.isAnonymous()) {
            return new Caller("", roles == null ? Rights.ALL : Rights.NONE, null);
        }
        return new Caller(CallerName.of(identity.getPrincipal().getName()),
                roles == null ? Rights.ALL : roles.of(identity::hasRole, identity.getRoles()), identity);
    }

    /** The caller that {@code RequestFilter} has attached; without it, one without rights. */
    public static Caller of(ApiCall call) {
        return of(call.context());
    }

    public static Caller of(RoutingContext request) {
        Caller caller = request.get(KEY);
        return caller == null ? new Caller("", Rights.NONE, null) : caller;
    }

    public static boolean isAttachedTo(RoutingContext request) {
        return request.get(KEY) != null;
    }

    /** In seconds since 1970; {@link Long#MAX_VALUE} if never. */
    public long credentialsExpireAtSeconds() {
        return identity == null ? TokenExpiry.NEVER : TokenExpiry.of(identity);
    }

    public void attachTo(RoutingContext request) {
        request.put(KEY, this);
    }

    /**
     * A request counts towards the share of its login, and towards that of the application that owns {@code prefix}. If no
     * application owns it, and the caller has rights for exactly one application, the request counts for that one.
     */
    public SharedPermits.Account accountFor(String prefix) {
        String owner = PropertyOwners.ofPrefix(prefix);
        Set<String> applications = owner == null || owner.equals(PropertyOwners.SHARED)
                ? rights.applications().byName().keySet()
                : Set.of(owner);
        boolean isAdmin = rights.have(Right.ADMIN);
        // An administrator must get through when the application has used up its share.
        return new SharedPermits.Account(isAdmin || applications.size() != 1 ? Set.of(name)
                : Set.copyOf(List.of(name, ParsedName.withProfile(applications.iterator().next(), ""))), isAdmin);
    }

    /** As {@link #accountFor}, for a request whose names are not known yet. */
    public SharedPermits.Account account() {
        return accountFor("");
    }

    /** Requires a right for at least one name. */
    public void requireAny() {
        require(Right.READ, rights.have(Right.READ), "the state of the cluster");
    }

    public void requireAdmin() {
        requireAdmin("the cluster");
    }

    public void requireOwn(String application) {
        require(Right.OWN, rights.owns(application), "the application " + RequestChecks.printable(application));
    }

    @Override
    public boolean mayRead(String name) {
        return rights.mayRead(name);
    }

    public void requireRead(String name) {
        require(Right.READ, List.of(name));
    }

    public void requireWrite(String name) {
        require(Right.WRITE, List.of(name));
    }

    @Override
    public void requireWrite(Collection<String> names) {
        require(Right.WRITE, names);
    }

    @Override
    public void requireAdmin(String what) {
        require(Right.ADMIN, rights.have(Right.ADMIN), what);
    }

    public void requireReadBelow(String prefix) {
        require(Right.READ, rights.coverAll(Right.READ, prefix), below(prefix));
    }

    /** As {@link #requireReadBelow}, but a team also gets the shared values, without those of other applications. */
    public PropertySelection select(String prefix) {
        PropertySelection selection = rights.select(prefix);
        if (selection == null) {
            throw forbidden(Right.READ, below(prefix));
        }
        return selection;
    }

    public void requireWriteBelow(String prefix) {
        require(Right.WRITE, rights.coverAll(Right.WRITE, prefix), below(prefix));
    }

    /** @throws Problem if the right is missing for some names; it lists them */
    public void require(Right right, Collection<String> names) {
        List<String> missing = names.stream().filter(it -> right == Right.READ ? !rights.mayRead(it) : !rights.cover(right, it))
                .toList();
        if (!missing.isEmpty()) {
            throw forbidden(right, PropertyName.shortened(missing, name -> name));
        }
        List<String> forAdmins = right == Right.WRITE ? names.stream().filter(rights::needAdminFor).toList() : List.of();
        if (!forAdmins.isEmpty()) {
            throw forbidden(Right.ADMIN, PropertyName.shortened(forAdmins, name -> name),
                    ": log levels, and properties that concern logging, the login, or the library of an extension");
        }
    }

    private void require(Right right, boolean given, String what) {
        if (!given) {
            throw forbidden(right, what);
        }
    }

    /** @param what the right is needed for */
    public Problem forbidden(Right right, String what) {
        return forbidden(right, what, "");
    }

    private Problem forbidden(Right right, String what, String why) {
        AuditLog.refused(name, what, "missing right: " + right);
        return Problem.forbidden(right.toString(), what + why,
                right.compareTo(Right.WRITE) > 0 ? List.of() : rights.below(right));
    }

    /** Writes the outcome of {@code operation} to the audit log. */
    public <T> Uni<T> audited(String what, Uni<T> operation) {
        return audited(what, result -> what, operation);
    }

    /** @param done describes it by its result */
    public <T> Uni<T> audited(String what, Function<T, String> done, Uni<T> operation) {
        return operation.onItem().invoke(result -> AuditLog.done(name, done.apply(result))).onFailure().invoke(failure -> {
            Problem problem = Problem.of(failure);
            if (problem.is(504)) {
                AuditLog.done(name, what + ", outcome unknown");
            } else {
                AuditLog.refused(name, what, problem.type());
            }
        });
    }

    /** Writes the write to the audit log if {@code check} rejects it, unless it is a dry run. */
    public <T> T auditRejection(String what, boolean isDryRun, Supplier<T> check) {
        try {
            return check.get();
        } catch (RuntimeException e) {
            if (!isDryRun) {
                AuditLog.refused(name, what, Problem.of(e).type());
            }
            throw e;
        }
    }

    private static String below(String prefix) {
        return prefix.isEmpty() ? "all properties"
                : "all properties that begin with \"" + RequestChecks.printable(prefix) + "\"";
    }

    /** All names that an import of {@code names} can write: a list in it replaces the whole list. */
    public static Collection<String> withLists(Collection<String> names) {
        Collection<String> all = new TreeSet<>(names);
        names.forEach(name -> all.addAll(ParsedName.of(name).listsAround()));
        return all;
    }
}
