package io.quarkiverse.raftconfig.rest.applications;

import java.util.List;

/**
 * The settings that concern new tokens.
 *
 * @param profilesOfOwners those that an owner may give to a token
 * @param followersPort of this node; 0 if it has no fixed one
 */
public record TokenSettings(List<String> profilesOfOwners, int followersPort) {
}
