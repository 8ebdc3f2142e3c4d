package io.quarkiverse.raftconfig.writes;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.fleet.checks.model.ApplicationBuild;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.state.StoredToken;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;
import io.quarkiverse.raftconfig.rejection.RejectedWrite;
import io.quarkiverse.raftconfig.writes.model.WriteRights;

/**
 * Decides which tokens a caller may create. An application and a profile are both stored as {@code %name.}, so these rules keep
 * the two apart: otherwise the token of one application could read the properties of another.
 *
 * @param tokens those that the store has
 * @param profilesOfOwners those that the owner of an application may give to a token
 */
public record TokenRules(List<StoredToken> tokens, List<String> profilesOfOwners) {
    /** Of all profiles of a token, with commas between them. An instance announces them in one short text. */
    public static final int PROFILES_LENGTH_MAX = 100;
    /** Tokens don't count towards {@code limits.application-size}. */
    private static final int TOKENS_OF_OWNER_MAX = 20;

    /** The profiles of a token whose creator names none. */
    public List<String> defaultProfiles(boolean isAdmin) {
        return isAdmin || profilesOfOwners.contains("prod") ? List.of("prod") : profilesOfOwners;
    }

    /**
     * Checks the limits of an owner who is not an administrator.
     *
     * @param rights of the owner, which throw if the profiles need an administrator
     * @throws RejectedWrite if the application has too many tokens
     */
    public void checkOwnerLimits(WriteRights rights, String application, List<String> profiles) {
        if (!profilesOfOwners.containsAll(profiles)) {
            rights.requireAdmin("a token with other profiles than " + String.join(", ", profilesOfOwners)
                    + " (quarkus.raft-config.rights.applications.profiles)");
        }
        requireRoomAmong(tokens, application);
    }

    /** @throws RejectedWrite if an owner may not create another token */
    static void requireRoomAmong(List<StoredToken> tokens, String application) {
        if (tokens.stream().filter(it -> it.scope().application().equals(application)).count() >= TOKENS_OF_OWNER_MAX) {
            throw RejectedWrite.conflict("The application " + application + " has " + TOKENS_OF_OWNER_MAX
                    + " tokens. Withdraw one that is not in use");
        }
    }

    /** @param running the builds of the applications that run now */
    public List<CodedViolation> problemsOfNewToken(String application, List<String> profiles,
            Collection<ApplicationBuild> running) {
        List<CodedViolation> problems = new ArrayList<>();
        profiles.stream().filter(profile -> !profile.equals(application) && isApplication(profile, running))
                .forEach(profile -> problems.add(ReasonCode.INVALID_INPUT.of("must not have " + profile
                        + ", which is another application. The token would read its properties and secrets").at("profiles")));
        problems.addAll(problemsIfProfile(application,
                "which would read its properties and secrets. Choose another name, or withdraw that token"));
        return problems;
    }

    /**
     * The holder of a token for another spelling of an application would get none of its values. A name that has a token is
     * accepted, so that a token can always be replaced.
     *
     * @param stored the applications and profiles that have properties
     */
    public List<CodedViolation> problemsOfSpelling(String application, SortedSet<String> stored) {
        if (stored.contains(application) || tokens.stream().anyMatch(it -> it.scope().application().equals(application))) {
            return List.of();
        }
        return stored.stream().filter(it -> PropertyName.isSameButForSpelling(it, application)).limit(1)
                .map(meant -> ReasonCode.INVALID_INPUT.of("has no properties, but " + meant + " has. Use that name. If this is "
                        + "another application, first store a property for it").at("application"))
                .toList();
    }

    /** A name that is in use as a profile can't be retired, because other applications read its properties. */
    public List<CodedViolation> problemsOfRetirement(String application) {
        return problemsIfProfile(application, "so it can't be retired. Withdraw that token first");
    }

    private List<CodedViolation> problemsIfProfile(String application, String advice) {
        List<CodedViolation> problems = new ArrayList<>();
        if (profilesOfOwners.contains(application) && !PropertyName.isStandardProfile(application)) {
            problems.add(ReasonCode.INVALID_INPUT.of("is a profile in quarkus.raft-config.rights.applications.profiles")
                    .at("application"));
        }
        tokens.stream().filter(it -> it.scope().sharesProfile(application)).findFirst()
                .ifPresent(it -> problems.add(ReasonCode.INVALID_INPUT
                        .of("is a profile of the token " + it.id() + " of " + it.scope().application() + ", " + advice)
                        .at("application")));
        return problems;
    }

    private boolean isApplication(String profile, Collection<ApplicationBuild> running) {
        return PropertyName.canNameApplication(profile)
                && Stream
                        .concat(tokens.stream().map(it -> it.scope().application()),
                                running.stream().map(ApplicationBuild::application))
                        .anyMatch(profile::equals);
    }
}
