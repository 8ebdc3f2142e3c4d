package io.quarkiverse.raftconfig.rest.cluster;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.api.cluster.ClusterRequests;
import io.quarkiverse.raftconfig.cluster.ports.WantedMember;
import io.quarkiverse.raftconfig.rest.http.RequestChecks;

/** A wanted member. Without annotations of Bean Validation: reading them would take a tenth of a second at each start. */
record MemberBody(String id, WantedMember wanted) {

    private static final int MEMBERS_MAX = 100;
    private static final String PORT = "([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])";
    private static final Pattern ADDRESS = Pattern.compile("([A-Za-z0-9._%-]{1,253}|\\[[A-Za-z0-9._%:-]{1,64}]):" + PORT);

    /** Reads all wanted members. */
    static List<MemberBody> readAll(ObjectNode json, RequestChecks checks) {
        checks.knownFields(json, "", ClusterRequests.Members.class);
        List<MemberBody> members = new ArrayList<>();
        if (json.get("members") instanceof ArrayNode list) {
            list.forEach(it -> members.add(read(it, "members[" + members.size() + "]", checks)));
        }
        Set<String> ids = new HashSet<>();
        for (MemberBody member : members) {
            if (!ids.add(member.id())) {
                checks.addViolation("members", "must not have node " + RequestChecks.printable(member.id()) + " twice");
            }
        }
        if (members.isEmpty() || members.size() > MEMBERS_MAX) {
            checks.addViolation("members", "must be a list of 1 to " + MEMBERS_MAX + " members");
        } else if (members.stream().noneMatch(it -> it.wanted().voter())) {
            checks.addViolation("members", "must have a voter");
        }
        return members;
    }

    /** @param path of {@code node} in the body; empty for the body itself */
    static MemberBody read(JsonNode node, String path, RequestChecks checks) {
        if (!(node instanceof ObjectNode object)) {
            checks.addViolation(path, "must be a JSON object");
            return new MemberBody("", new WantedMember(null, true));
        }
        String prefix = path.isEmpty() ? "" : path + ".";
        checks.knownFields(object, prefix, ClusterRequests.Member.class);
        String address = checks.matching(ADDRESS, prefix + "address", checks.text(object.get("address"), prefix + "address"),
                "must be host:port with a port from 1 to 65535, and an IPv6 address in brackets");
        JsonNode voter = object.get("voter");
        if (voter != null && !voter.isBoolean()) {
            checks.addViolation(prefix + "voter", "must be true or false");
        }
        String id = checks.nodeId(prefix + "id", checks.text(object.get("id"), prefix + "id"));
        return new MemberBody(id, new WantedMember(address, voter == null || voter.asBoolean()));
    }
}
