package io.quarkiverse.raftconfig.runtime.boot;

import io.quarkiverse.raftconfig.properties.state.StateWithTrial;
import io.quarkiverse.raftconfig.runtime.source.LiveComponentRegistry;
import io.quarkiverse.raftconfig.runtime.source.ProfileView;

/**
 * What the observers of changes need, once the start has ended.
 *
 * @param first the state that the application has read first. Fields may have missed what was applied after it
 */
public record StartedApplication(EmbeddedNode node, ApplicationStateProvider state, StateWithTrial first, ProfileView view,
        LiveComponentRegistry components) {
}
