package io.quarkiverse.raftconfig.api.properties;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;

/**
 * What a change does to the running applications.
 *
 * @param usedBy null if there are no other applications
 */
public record EffectView(
        @Inline UsageView usage,
        @Nullable List<User> usedBy,
        @IfAny List<Instance> overriddenOn,
        @IfAny boolean needsApproval,
        @IfAny boolean needsAdmin,
        @IfAny boolean needsTrial) {

    public EffectView with(UsageView newUsage, @Nullable List<User> users) {
        return new EffectView(newUsage, users, overriddenOn, needsApproval, needsAdmin, needsTrial);
    }

    /**
     * The usage by one application.
     *
     * @param build null if all builds of the application agree
     */
    public record User(String application, @Nullable String build, @Inline UsageView usage) {
    }

    public record Instance(String application, String node) {
    }
}
