package io.quarkiverse.raftconfig.messages;

import java.lang.invoke.MethodHandles;
import java.time.Instant;

import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;
import org.jspecify.annotations.Nullable;

/**
 * All messages that an operator may act on: 1xxx elections and lifecycle, 2xxx storage, 3xxx peers, 4xxx membership and
 * snapshots, 5xxx REST and config source. An id is never reused. ERROR: this node stopped serving. WARN: someone should look.
 * INFO: leadership, membership, lifecycle; never per entry. No message holds a property's value.
 */
@MessageLogger(projectCode = "RAFTCFG", length = 5)
public interface RaftConfigLog extends BasicLogger {
    /** Operators name this category and those below it in their settings. So a category stays when its class moves. */
    String CATEGORY = "io.quarkiverse.raftconfig";

    RaftConfigLog LOG = Logger.getMessageLogger(MethodHandles.lookup(), RaftConfigLog.class, CATEGORY);

    String AUDIT_CATEGORY = CATEGORY + ".audit";

    /** Who did what. Its own category, so that it can be written to its own file. */
    RaftConfigLog AUDIT = Logger.getMessageLogger(MethodHandles.lookup(), RaftConfigLog.class, AUDIT_CATEGORY);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1001, value = "Node %s: %s is the leader in term %d.")
    void leaderChanged(String nodeId, @Nullable String leader, long term);

    @Message(id = 2001, value = "The data directory %s (quarkus.raft-config.data-dir) is damaged: %s. This node does not "
            + "start, because it may have forgotten a vote or an acknowledged write. Nothing in the directory was "
            + "changed. The other nodes continue while they are a majority. Keep a copy of the directory. Then empty it "
            + "and start this node: it is a new node then, and replaces the old one when you send PUT /members to "
            + "another node. A cluster of one starts again without its properties. In a larger cluster, do not restore "
            + "an older copy of the directory: this node could vote twice in a term.")
    String storeDamaged(String directory, String what);

    @Message(id = 2002, value = "The data directory %s (quarkus.raft-config.data-dir) is in use by another process, or "
            + "by another application in this process. This node does not start. Stop the other node, or give each node "
            + "its own directory.")
    IllegalStateException dataDirectoryLocked(String directory);

    @Message(id = 2003, value = "The data directory %s (quarkus.raft-config.data-dir) can't be used: %s. This node does "
            + "not start. If the disk is full, free some space. Otherwise set a directory, or a path where one can be "
            + "created, in which this process may read, write and delete files.")
    IllegalStateException dataDirectoryUnusable(String directory, String why, @Cause Throwable cause);

    @Message(id = 2004, value = "The data directory %s belongs to node %s, but quarkus.raft-config.node-id is %s. This "
            + "node does not start, because its votes are bound to the node id. Set the previous node id, or give the "
            + "new node its own directory.")
    IllegalStateException dataDirectoryOfOtherNode(String directory, String stored, String configured);

    @Message(id = 2005, value = "The data directory %s was written by a later version of this software: %s. This node "
            + "does not start, and nothing in the directory was changed. Start it with the later version.")
    IllegalStateException storeFormatUnknown(String directory, String what);

    @Message(id = 2006, value = "The directory %s contains no data of a node. Give the path that "
            + "quarkus.raft-config.data-dir names.")
    IllegalStateException noNodesData(String directory);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1101, value = "Node %s knows no leader; the last one was %s in term %d. Writes wait until a leader is "
            + "elected. If this lasts, check that a majority of the nodes runs and can connect to each other.")
    void leaderLost(String nodeId, String leader, long term);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1102, value = "Node %s founded cluster %s.")
    void founded(String nodeId, String clusterId);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1103, value = "Node %s belongs to cluster %s from now on.")
    void joined(String nodeId, String clusterId);

    @LogMessage(level = Logger.Level.ERROR)
    @Message(id = 1104, value = "Node %s stopped participating: %s. Until it is restarted, it serves its last known "
            + "values. Correct the cause and restart it.")
    void degraded(String nodeId, String reason, @Cause Throwable cause);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1105, value = "Node %s: the disk has not completed a write for %d ms. Until it responds, this node "
            + "does not count towards a majority, and may reject requests. Check the disk: it may be overloaded or about to fail.")
    void diskSilent(String nodeId, long millis);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1106, value = "Node %s: the disk responds again, and this node participates again.")
    void diskAnswers(String nodeId);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1107, value = "Node %s: listener %s threw %s. It missed this change, and will be called for the next "
            + "one.")
    void listenerFailed(String nodeId, String listener, String exception);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1108, value = "Node %s can't found a cluster with node %s, which %s.")
    void foundingRefused(String nodeId, String peer, String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1109, value = "Node %s: no cluster is founded with node %s, which lists the members %s in "
            + "quarkus.raft-config.members, while this node lists %s. Set the same list on all nodes; until then there "
            + "is no cluster.")
    void otherMembersListed(String nodeId, String founder, String founderMembers, String own);

    @LogMessage(level = Logger.Level.ERROR)
    @Message(id = 1110, value = "Node %s rejects writes and linearizable reads: %s. It still votes and stores entries, "
            + "and the application still reads its last known values.")
    void suspended(String nodeId, String reason);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1111, value = "Node %s has the committed state again, and accepts reads and writes.")
    void resumed(String nodeId);

    @LogMessage(level = Logger.Level.ERROR)
    @Message(id = 1112, value = "Node %s: the members %s have different states at index %d, and no state is that of a "
            + "majority. Each member continues with its own. Run the same version on all nodes. Then compare GET "
            + "/export?consistency=local of each node, and write the properties that differ again.")
    void statesDiffer(String nodeId, String members, long index);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1113, value = "Node %s is the leader, and the clock of node %s is %s its own. Each change is stamped "
            + "with the time of the leader, so changes would show a wrong time if that node became the leader. "
            + "Synchronize the clocks of all nodes, for instance with NTP.")
    void clockDiffers(String nodeId, String member, String difference);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1114, value = "Node %s is the leader, and its clock is probably wrong, because the clocks of most "
            + "members differ from it: %s. Changes show the time of this node while it is the leader. Synchronize the "
            + "clocks of all nodes, for instance with NTP.")
    void ownClockDiffers(String nodeId, String differences);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1115, value = "Node %s: the feature level of the cluster is now %d. Versions that can't read it can no longer "
            + "join, or start with this data.")
    void featureLevelRaised(String nodeId, int level);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1120, value = "Node %s restarts for revision %d. It is not ready from now on, and stops in %d ms. If the caller "
            + "does not confirm the stop, the node is ready again.")
    void leavesForRestart(String node, long revision, long drainMillis);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1121, value = "Node %s stops with the exit code %d, so that its supervisor starts it with revision %d.")
    void exitsForRestart(String node, int exitCode, long revision);

    @Message(id = 5660, value = "Node %s halts the process, because the application has not stopped within %d s. The exit code is "
            + "%d. If the stop needs more time, raise quarkus.shutdown.timeout. The standard error has the stacks of all threads.")
    String haltsBlockedStop(String node, long seconds, int exitCode);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5690, value = "%s can't be read or written: %s. After a restart of all members, writers may be able to change "
            + "what the login of a service reads, until that service connects again.")
    void loginsNotKept(String file, String reason);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1122, value = "Node %s does not restart now, and is ready again.")
    void restartCalledOff(String node);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 3001, value = "Node %s: connected to peer %s.")
    void peerConnected(String nodeId, String peer);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 3002, value = "Node %s: the connection to peer %s was lost: %s. It is restored as soon as the peer can "
            + "be reached.")
    void peerDisconnected(String nodeId, String peer, String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 3003, value = "Node %s rejected a connection from node %s, which %s. The two nodes can't communicate "
            + "until this is corrected.")
    void peerRefused(String nodeId, String peer, String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 3004, value = "Node %s was rejected by peer %s, because this node %s. The two nodes can't communicate "
            + "until this is corrected.")
    void refusedByPeer(String nodeId, String peer, String reason);

    @Message(id = 3005, value = "The peer port can't be opened. quarkus.raft-config.peer.port is %d, "
            + "quarkus.raft-config.peer.host is %s, and the system reports: %s. This node does not start. Stop the "
            + "process that uses the port, or set another port, both here and in quarkus.raft-config.members of all "
            + "nodes.")
    IllegalStateException peerPortNotOpened(int port, String host, String systemSays, @Cause Throwable cause);

    @Message(id = 3009, value = "The followers' port can't be opened. quarkus.raft-config.followers.port is %d, "
            + "quarkus.raft-config.followers.host is %s, and the system reports: %s. This node does not start. Stop the "
            + "process that uses the port, or set another port, both here and in quarkus.raft-config.follow of all "
            + "followers.")
    IllegalStateException followersPortNotOpened(int port, String host, String systemSays, @Cause Throwable cause);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 5470, value = "Node %s stops, although %d of its followers have found no other source. They keep their "
            + "values, and go on looking. If other members run, check that quarkus.raft-config.follow of these followers "
            + "has their addresses.")
    void followersNotHandedOver(String nodeId, int followers);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5870, value = "The follower %s at %s has a version of the extension that is too old for this node, and gets no "
            + "values. Update the extension in that service. This is logged for at most one follower a minute.")
    void followerIsOutdated(String name, String host);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 3006, value = "Node %s: peer %s reads too slowly. Messages to it are dropped until it has read the %d "
            + "bytes that are waiting. Raft sends the missing entries again. If this is repeated, check the load of the "
            + "peer and the network.")
    void peerSlow(String nodeId, String peer, long waitingBytes);

    // 3007 was used by an earlier version.

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 3008, value = "Node %s: more than %d connections to its %s have not identified themselves. %d "
            + "of them were closed since the last such message, to make room for newer ones. Other nodes can still "
            + "connect. Find out what connects there, and allow only the other nodes to reach that port "
            + "(quarkus.raft-config.%s).")
    void portCrowded(String nodeId, int strangersMax, String port, int cutOff, String setting);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 3051, value = "Node %s can't connect to peer %s: %s. The two nodes can't communicate until this is "
            + "corrected.")
    void peerNotTrusted(String nodeId, String peer, String problem);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 3052, value = "Node %s rejected a connection from %s to its %s: %s. If that is not a node of "
            + "this cluster, find out what connects there.")
    void strangerNotTrusted(String nodeId, String host, String port, String problem);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 4001, value = "Node %s: quarkus.raft-config.members also lists %s, which are not members of the "
            + "cluster in the data directory. Its members are %s, and this node continues with these. To add the others, "
            + "for instance after a recovery, start them with empty data directories and send PUT /members. If they no "
            + "longer exist, remove them from the list. If this node was only a trial and its properties may be lost, "
            + "stop all nodes, empty its data directory too, and start them: they found a cluster together.")
    void listedButNoMembers(String nodeId, String listed, String members);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 4002, value = "Node %s: member %s came back without its former data directory. It does not remember "
            + "its votes, so it can't vote. Restore its data directory. If that is lost, add the member again with POST "
            + "/members, or set quarkus.raft-config.replace-lost-after.")
    void memberIsBlank(String nodeId, String member);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 4003, value = "Node %s: member %s has been disconnected for longer than "
            + "quarkus.raft-config.replace-lost-after. The node that is connected under the same node id, with another "
            + "data directory, replaces it.")
    void replacesLost(String nodeId, String member);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 4004, value = "Node %s: the learners %s become voters, because there are fewer than %d voters "
            + "(quarkus.raft-config.voters).")
    void promotes(String nodeId, String learners, int voters);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 4005, value = "Node %s: the members could not be changed as the settings require: %s. This node will "
            + "try again.")
    void upkeepFailed(String nodeId, String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 4006, value = "Node %s: a change of the members was abandoned after its request had ended: %s. The "
            + "voters are unchanged. Check the disk and the network of the new voters, and send the request again.")
    void changeGivenUp(String nodeId, String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 4007, value = "Node %s removes member %s, to which it was not connected for longer than "
            + "quarkus.raft-config.remove-gone-after.%s If that node comes back, it is added as a learner.")
    void removesGone(String node, String member, String successor);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 4008, value = "Node %s: member %s is back, and votes again in the place of %s, because "
            + "quarkus.raft-config.members lists it.")
    void givesBackVote(String node, String returned, String substitute);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 4009, value = "Node %s was removed from the cluster. It gets no more changes, and the application keeps "
            + "the last known values. Stop it, or add it again with PUT /members.")
    void removed(String nodeId);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 4010, value = "Node %s can't read its snapshot up to index %d: %s. It writes a new snapshot from the state in "
            + "its memory, and continues. Check the disk of quarkus.raft-config.data-dir, because other files may be damaged "
            + "too. If this happens again, replace the node.")
    void snapshotUnreadable(String nodeId, long index, String reason);

    @LogMessage(level = Logger.Level.DEBUG)
    @Message(id = 4101, value = "Node %s: a snapshot covers the log up to index %d, term %d.")
    void snapshotTaken(String nodeId, long index, long term);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 4102, value = "Node %s needed entries that the leader no longer has. It was caught up by a snapshot up "
            + "to index %d, term %d.")
    void snapshotInstalled(String nodeId, long index, long term);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1201, value = "Node %s has started with the data directory %s. Revision: %d. Voters in "
            + "its cluster: %d.")
    void started(String nodeId, String directory, long revision, int voters);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1207, value = "Connected to the store at %s, revision %d. %s. Node: %s.")
    void connectedToStore(String addresses, long revision, String application, String nodeId);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1243, value = "Node %s starts with its last known values, of revision %d. No member has confirmed them yet.")
    void startsUnconfirmed(String nodeId, long revision);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1244, value = "Node %s has lost the store%s. The application keeps the values of revision %d, and gets no "
            + "changes. Check that a majority of the members runs, and that this node can reach them.")
    void storeLost(String nodeId, String reason, long revision);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1245, value = "Node %s is connected to the store again. Revision: %d.")
    void storeIsBack(String nodeId, long revision);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1246, value = "Node %s can't follow the node at the address in quarkus.raft-config.follow: %s. The application "
            + "gets no changes until this is corrected.")
    void followerRejected(String nodeId, String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1247, value = "Node %s now follows cluster %s instead of %s, and has lost %d of its %d properties. The application "
            + "now uses the values of that cluster, and its deployed values for lost properties. Unless you have restored "
            + "or recovered the store, check whether its members have lost their data.")
    void followsOtherCluster(String nodeId, String cluster, String former, long lost, int before);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1263, value = "Node %s has replaced its values of revision %d by other values of revision %d. The store has "
            + "gone back to an earlier state, and the later changes are lost. Unless you have restored the volumes of the "
            + "store, check its members.")
    void storeWentBack(String nodeId, long before, long revision);

    @LogMessage(level = Logger.Level.ERROR)
    @Message(id = 1264, value = "A task on the thread %s has failed. If the liveness check is down now, restart this node.")
    void taskFailed(String thread, @Cause Throwable cause);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 2013, value = "The process has too many open files, so it can't open another one in %s. The node waits for "
            + "a free file descriptor. If this happens again, raise the limit of open files.")
    void noFileDescriptor(String directory);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1248, value = "Node %s may run without its values: %s.")
    void mayMissValues(String nodeId, String cause);

    @LogMessage(level = Logger.Level.ERROR)
    @Message(id = 1249, value = "Node %s gets no more changes, and the application keeps its last values: %s, and restart the "
            + "application with it.")
    void tokenWithdrawn(String nodeId, String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1250, value = "Node %s does not serve the application %s, because it can't decrypt %s for it. Give this node the "
            + "quarkus.raft-config.secrets.key of the others. If that key is lost, write the secret again or remove it.")
    void holdersNotServed(String nodeId, String application, String name);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5337, value = "Node %s: the application keeps its last value of %s, and does not become ready if it has "
            + "just started. The stored value %s.")
    void keepsLastSecret(String nodeId, String name, String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5338, value = "Node %s has the values that it lacked, but the application keeps the values of its start. The "
            + "process exits in %d s (quarkus.raft-config.restart.drain-time). Start it again, unless a supervisor does that.")
    void exitsAfterRepair(String nodeId, long seconds);

    @Message(id = 5339, value = "A message is hidden, because it contains the text of the stored secret %s. If the "
            + "application can't convert that secret, write a valid value. If it is a common word, choose another one.")
    String messageHidden(String name);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1241, value = "The application on node %s starts with its deployed values, and without the replicated ones "
            + "(quarkus.raft-config.startup.mode=best-effort): %s.")
    void startsWithDeployedValues(String nodeId, String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 2011, value = "Node %s could not write its state to quarkus.raft-config.data-dir: %s. It continues to follow. "
            + "Without that state, its next start has to reach the store. Check the disk.")
    void followerStateNotKept(String nodeId, String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 2012, value = "Node %s can't use the state that it has kept in %s: %s. It gets the state from a node that it "
            + "follows, and replaces the file.")
    void followerStateUnreadable(String nodeId, String directory, String reason);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1261, value = "The application has a private store for %s. Stored properties: %d.%s")
    void privateStore(String purpose, int properties, String advice);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1262, value = "Editing %s has no effect on %s, because the store of dev mode has another value. Remove the "
            + "stored value in the Dev UI, or change it there.")
    void fileOverriddenInDevMode(String file, String names);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1202, value = "%s")
    void startWaits(String what);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1203, value = "Node %s has stopped.")
    void stopped(String nodeId);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1204, value = "Node %s did not shut down cleanly within %d ms (quarkus.raft-config.shutdown.timeout). "
            + "No acknowledged write is lost. The other nodes elect a new leader if this node was the leader.")
    void stopTookTooLong(String nodeId, long timeoutMillis);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1205, value = "The temporary data directory %s could not be deleted: %s. Delete it by hand.")
    void temporaryDirectoryLeft(String directory, String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1206, value = "Node %s: there are replicated properties below a @ConfigMapping of this application "
            + "that it does not map (%d, for instance %s). Another build or another application probably uses them. They are "
            + "hidden from this build, because it could not start with them. A dry run of a write shows which application uses a name.")
    void notMapped(String nodeId, int count, String example);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1221, value = "Node %s has no data yet: it begins with the new directory %s. If it had data before, "
            + "stop it, and set quarkus.raft-config.data-dir to the old directory.")
    void beginsBlank(String nodeId, String directory);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1223, value = "Node %s is a CLUSTER OF ONE, but quarkus.raft-config.node-id is set. If this "
            + "application has other replicas, they don't "
            + "get its replicated properties, and setting quarkus.raft-config.members later does not unite them. In that "
            + "case stop all replicas, set quarkus.raft-config.members to the same list on all, for the profile that "
            + "they run with, empty their data directories (here %s), and start them. If there is no other replica, "
            + "confirm this with quarkus.raft-config.members=%s=localhost:7420.")
    void aloneThoughNamed(String nodeId, String directory, String sameNodeId);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1253, value = "Node %s accepts no new value: %s.")
    void acceptsNoValues(String nodeId, String missingSetting);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1251, value = "Node %s can't reach a majority, because the Service %s lists only %d of the %d pods that a majority "
            + "needs. The node is ready with its last known values, of revision %d. Writes fail until you scale the "
            + "StatefulSet up.")
    void scaledDown(String nodeId, String service, long listed, int needed, long revision);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1224, value = "Node %s ignores a setting that this version does not have: %s. Correct the name, or "
            + "remove the setting. A node without data would not start with it.")
    void unknownSetting(String nodeId, String setting);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1225, value = "Node %s: the application runs WITHOUT THE CURRENT REPLICATED VALUES, because "
            + "quarkus.raft-config.startup.values is %s. It does not see changes either. Correct the value that "
            + "prevented the start, for instance with PUT or DELETE /properties/{name} of the HTTP API. Then remove this "
            + "setting and restart.")
    void valuesLeftOut(String nodeId, String values);

    @LogMessage(level = Logger.Level.ERROR)
    @Message(id = 1226, value = "The application on node %s did not start. %s If a stored value is the cause, don't restart "
            + "other instances, and %s.")
    void applicationFailed(String nodeId, String changes, String remedy);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1265, value = "Node %s has restored the backup %s into the new store: revision %d of %s.")
    void backupRestored(String nodeId, String file, long revision, String takenAt);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1266, value = "Node %s does not restore %s (%s), because the store is in use, at revision %d. "
            + "Remove that backup from the deployment, or it is restored when all disks are lost.")
    void backupNotRestored(String nodeId, String path, String setting, long revision);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1270, value = "Node %s does not need a backup from the empty directory %s (quarkus.raft-config.startup.backup), "
            + "because the store is in use. If a new store may begin empty, rename the setting to "
            + "quarkus.raft-config.startup.backup-if-present.")
    void backupDirectoryEmpty(String nodeId, String path);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1271, value = "The members have different backups, and node %s has restored the newest: %s.")
    void newestBackupChosen(String nodeId, String backups);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1272, value = "Node %s starts, but is not ready, because %s.")
    void startsWithEndedValues(String nodeId, String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1227, value = "Node %s has the peer port %d (quarkus.raft-config.peer.port), but "
            + "quarkus.raft-config.members says %s. Other nodes can't connect to it there, unless something forwards that port.")
    void otherPortListed(String nodeId, int port, String listed);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1228, value = "Node %s could not reach a leader, so the application starts with the last known values "
            + "(revision %d). It gets newer values when a leader is reachable. Properties that are not live then need another "
            + "restart.")
    void startsWithoutCurrentValues(String nodeId, long revision);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 3201, value = "Node %s communicates with its peers without TLS "
            + "(quarkus.raft-config.peer.insecure=true): anyone who reaches port %d can write every property. Set "
            + "quarkus.raft-config.peer.secret, or allow only the other nodes to reach that port.")
    void peersWithoutTls(String nodeId, int port);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1231, value = "Node %s still accepts connections without TLS on port %d, because quarkus.raft-config.peer.insecure "
            + "is true: anyone who reaches that port can write every property. Once every node runs with TLS, restart them one by one "
            + "without that setting.")
    void moveToTlsNotFinished(String nodeId, int port);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1232, value = "Node %s delays its shutdown to keep the majority, because these voters are not "
            + "connected: %s. It waits for one of them, up to %d ms (quarkus.raft-config.shutdown.majority-timeout). Start them, unless you "
            + "are stopping the whole cluster.")
    void stopWaits(String nodeId, String missing, long millis);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 1233, value = "Node %s stops, although the cluster has no majority without it: writes are rejected until enough "
            + "voters run.")
    void stopsWithoutMajority(String nodeId);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 1234, value = "Node %s stops without waiting for a majority, because all connected members are stopping.")
    void allStop(String nodeId);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 3071, value = "Node %s: its certificate expires at %s; after that, other nodes reject it. Replace the files of %s. %s.")
    void certificateExpires(String nodeId, Instant when, String settings, String whatToDo);

    @LogMessage(level = Logger.Level.ERROR)
    @Message(id = 3072, value = "Node %s: its certificate expired at %s, and other nodes reject new connections with it. Replace the "
            + "files of %s. %s.")
    void certificateExpired(String nodeId, Instant when, String settings, String whatToDo);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 3073, value = "Node %s uses the new certificates of %s for new connections. Its own is valid until %s.")
    void certificatesReplaced(String nodeId, String settings, Instant expires);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 3074, value = "Node %s can't use the present files of %s: %s. It continues with the certificates that it read before; "
            + "its own is valid until %s.")
    void certificatesNotReplaced(String nodeId, String settings, String reason, Instant expires);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5201, value = "An internal error made a request to the HTTP API fail with status 500. Please report it "
            + "with this stack trace.")
    void requestFailed(@Cause Throwable cause);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5202, value = "Anyone who can reach the HTTP port can read and change all properties and members, because the "
            + "application was built with quarkus.raft-config.rest.security=none. Set it to required, unless nobody else can "
            + "reach the port.")
    void apiWithoutSecurity();

    @LogMessage(level = Logger.Level.ERROR)
    @Message(id = 5203, value = "The rights in quarkus.raft-config.rights have NO EFFECT: anyone who can reach the HTTP port can "
            + "read and change all properties and members, because the application was built with "
            + "quarkus.raft-config.rest.security=none. Set it to required, or remove the rights.")
    void rightsWithoutSecurity();

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5209, value = "The HTTP API and the console are closed, because they have no login. To open them for the user "
            + "admin, set a password in the environment variable QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD.")
    void apiWithoutLogin();

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 5210, value = "The HTTP API and the console accept only the users of this application who have a role of "
            + "quarkus.raft-config.rights. If it has no login, they are closed. To open them for the user admin, set a "
            + "password in the environment variable QUARKUS_RAFT_CONFIG_ADMIN_PASSWORD.")
    void apiWithoutAdmin();

    @LogMessage(level = Logger.Level.ERROR)
    @Message(id = 5212, value = "Nobody can log in with %s, because Java could not decode some of its characters. Start the "
            + "application with LC_ALL=C.UTF-8 and write the text in UTF-8, or use only ASCII characters.")
    void passwordNotDecoded(String setting);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5204, value = "The application could not check the credentials of a request to the HTTP API, so the request failed "
            + "with status 503. Check whether the application can reach its identity provider.")
    void credentialsNotChecked(@Cause Throwable cause);

    @LogMessage(level = Logger.Level.ERROR)
    @Message(id = 5206, value = "quarkus.raft-config.names.approval has NO EFFECT, nor has names.application-approval: one "
            + "person can change these properties alone, because "
            + "the HTTP API does not authenticate its callers. Build the application with quarkus.raft-config.rest.security=required, or "
            + "remove these settings.")
    void approvalWithoutSecurity();

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5207, value = "quarkus.raft-config.%s has %s, but this list ignores profiles: the glob holds for shared names, and "
            + "for those of ALL applications. Remove the profile. To require approvals or trials for one application alone, use "
            + "names.application-approval or names.application-trial.")
    void profileOfGlobIgnored(String setting, String glob);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5301, value = "Live value: %s can't be read at revision %d, after a change of %s: %s. The application "
            + "continues with the last valid value. Write a valid value, or roll the change back.")
    void liveValueStale(String what, long revision, String changed, String exception);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5307, value = "%s can't use the values of revision %d: %s. It continues with the last values that it "
            + "could use. Write a valid value, or roll the change back.")
    void newValuesRejected(String what, long revision, String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5460, value = "Node %s: the stored value of %s, from revision %d, is invalid: it %s. The application may "
            + "work with it anyway, or fail at its next start. Write a valid value, or roll the change back.")
    void storedValueInvalid(String nodeId, String name, long revision, String problem);

    @LogMessage(level = Logger.Level.ERROR)
    @Message(id = 5720, value = "Node %s does not become ready, because %s.")
    void startsWithInvalidValues(String nodeId, String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5725, value = "Node %s goes on with its start, but has not checked the stored values within %d seconds. "
            + "A converter or a validator of the application may hang. A thread dump shows which one.")
    void startsUnchecked(String nodeId, long seconds);

    @Message(id = 5721, value = "The stored value of %s is not checked, because a constraint has thrown an exception.")
    String storedValueNotChecked(String name);

    @Message(id = 5722, value = "The checks of %s can't run, so writes are stored without them. Make changes with a trial.")
    String writesPartlyChecked(String checks);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5341, value = "%s could be created only with a tried or temporary value, which has ended. Its calls fail "
            + "again, as they did before. Write a valid value.")
    void instanceLost(String what);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5780, value = "Other code has changed a field or a collection of %s, and its new instance lacks some of "
            + "these changes: %s. To keep a bean's instance, name its class in quarkus.raft-config.live-exclude.")
    void changesNotCopied(String bean, String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5342, value = "A config source of the application can't list its names: %s. Changes of replicated "
            + "properties are applied with the names that the other sources had before. Correct that source.")
    void namesNotListed(String failure);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5308, value = "An old instance of %s threw an exception while it was destroyed: %s. It may have left "
            + "resources open.")
    void notDestroyed(String what, String reason);

    // 5309 was used by an earlier version.

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5302, value = "An observer in %s threw an exception for %s: %s. The other observers were called, and "
            + "this one will be called for the next change. Observers have thrown %d exceptions since the application "
            + "started.")
    void observerFailed(String type, String event, String exception, long failures);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5303, value = "The config source %s has the same ordinal as the replicated properties, %d, and both "
            + "have %s. Which value the application gets depends on the order in which the sources are loaded. Set "
            + "quarkus.raft-config.ordinal to another number on all nodes: with a higher one the replicated value wins, "
            + "with a lower one the other.")
    void sameOrdinal(String source, int ordinal, String property);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5304, value = "The planned change of %s was not made, and is dropped: %s. The present value "
            + "stays. Write the right one.")
    void planDropped(String properties, String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5306, value = "A planned change waits: %s.")
    void planWaits(String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5305, value = "Node %s ignores the stored values of properties to which settings of the application's security "
            + "refer: %s. With them, a user who may write properties could change these settings. Set the values where the "
            + "settings are, and delete the stored ones. To use a stored value all the same, permit its name in "
            + "quarkus.raft-config.names.protected, such as !sam.roles.")
    void referencesIgnored(String nodeId, String names);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5390, value = "Node %s ignores these stored settings of TLS or SASL: %s. Deploy them with the application and "
            + "delete the stored ones, or permit each name in quarkus.raft-config.names.protected.")
    void securityOfLibrariesIgnored(String nodeId, String names);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5208, value = "Node %s ignores these stored settings, because its build has fixed them or has not opened them: %s. "
            + "Delete them. To use a run-time setting, add its prefix to quarkus.raft-config.open instead, and build again.")
    void settingsNotOpened(String nodeId, String names);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 5311, value = "%s: %s. Revision %d.")
    void wrote(String by, String what, long revision);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 5312, value = "%s: %s.")
    void administered(String by, String what);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 5313, value = "%s: rejected: %s (%s).")
    void attemptRefused(String by, String what, String reason);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 5314, value = "No valid credentials, from %s: %s.")
    void unauthenticated(String address, String what);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 5315, value = "%d more requests had no valid credentials.")
    void moreUnauthenticated(long number);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 5321, value = "A trial begins: %s wants to change %s. The instances try the new values first, for up to %d seconds in "
            + "total: one instance of each application, then all. The values are stored only if all instances are fine.")
    void trialBegins(String by, String names, long seconds);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 5322, value = "Node %s now uses new values of %s, which are not stored yet: %s tries them through node %s, for up to %d "
            + "seconds. If requests fail from now on, these values may be the cause.")
    void triesValues(String nodeId, String names, String by, String coordinator, long seconds);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 5323, value = "The trial of %s by %s has succeeded. The new values are stored, in revision %d.")
    void trialSucceeded(String names, String by, long revision);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5324, value = "The trial of %s by %s has failed, so the new values were not stored, and no instance uses them any more. "
            + "The reason: %s.")
    void trialFailed(String names, String by, String reason);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 5325, value = "Node %s uses the stored values of %s again, because it no longer hears from node %s, which coordinates the "
            + "trial of %s.")
    void trialLost(String nodeId, String names, String coordinator, String by);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5331, value = "Node %s stores secrets in CLEAR TEXT, though quarkus.raft-config.secrets.key is set: %s. "
            + "After that, encrypt them with POST /secrets/encrypt of the HTTP API.")
    void secretInClearText(String nodeId, String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5332, value = "Node %s: the application does not see the value of %s, because it %s. Other values may "
            + "be affected too.")
    void secretUnreadable(String nodeId, String name, String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5333, value = "The constraints of %s in %s could not be checked: %s. A new value for which this "
            + "happens is rejected. If that value is valid, correct the constraint or its validator.")
    void constraintsNotChecked(String name, String declaredIn, String failure);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5375, value = "%s %s. Evaluations that fail return the default value of the caller; other flags are not "
            + "affected. Correct or remove the property.")
    void invalidFlag(String name, String problem);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5376, value = "The default provider of OpenFeature is %s, and stays so. To evaluate the flags of the "
            + "store, use OpenFeatureAPI.getInstance().getClient(\"%s\"). An injected Client evaluates them too, unless "
            + "another extension provides that Client, as quarkus-openfeature does. To use both providers, set a "
            + "MultiProvider with the bean FlagProvider.")
    void otherDefaultProvider(String provider, String domain);

    @Message(id = 5430, value = "The credentials provider has no login for \"%1$s\", so its clients can't connect. "
            + "Store both %1$s.user and %1$s.password, or deploy the application with %2$s.")
    IllegalStateException noLogin(String name, String settings);

    @Message(id = 5431, value = "%2$s are all \"%1$s\", but these clients are deployed with different logins, so the "
            + "credentials provider can't choose one. Give each client a name of its own, or store both %1$s.user and "
            + "%1$s.password.")
    IllegalStateException severalLogins(String name, String settings);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5432, value = "Only one of %1$s.user and %1$s.password has a value, so new connections use the login that "
            + "the application was deployed with. Store both in one write, or remove both.")
    void halfALogin(String name);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5335, value = "The checks of %s can't run: %s. Writes are accepted without them, so an invalid value can "
            + "prevent a start. Report this as a bug, with your version of Quarkus.")
    void extensionNotChecked(String checks, String failure);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5336, value = "A check of a write was skipped, because it fails without the write too: %s %s. Correct the "
            + "values before the next start. If the application starts with them, report this as a bug.")
    void failsAlready(String name, String problem);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5480, value = "This node rejects writes with 429, because %d writes have been in progress for more than "
            + "%d ms. Send fewer writes at a time, or give the members more CPU. This is logged at most once a minute.")
    void overloaded(int writes, long millis);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5401, value = "The webhook %s at %s has not accepted an event: %s. %s.")
    void webhookFails(String id, String origin, String result, String consequence);

    @LogMessage(level = Logger.Level.INFO)
    @Message(id = 5402, value = "The webhook %s at %s accepts events again.")
    void webhookRecovered(String id, String origin);

    @LogMessage(level = Logger.Level.ERROR)
    @Message(id = 5403, value = "The leader could not prepare or send the events of webhooks, and tries again. "
            + "Report this as a bug.")
    void webhooksNotPrepared(@Cause Throwable failure);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5520, value = "The JVM can't read its trust store (%s), so webhooks trust no public certificate authority. "
            + "Remove the option javax.net.ssl.trustStore. For a PEM file, set "
            + "quarkus.raft-config.webhooks.tls-configuration-name instead.")
    void trustStoreOfJvmUnreadable(String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5521, value = "The webhook %s at %s accepts test events, but has repeatedly rejected the event %s with the "
            + "id %s: %s. The leader skips that event. Check the logs of the endpoint and of its firewall.")
    void webhookEventSkipped(String id, String origin, String type, String eventId, String result);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5700, value = "A write has a new login for a database, but %s. If the login is wrong, new connections will "
            + "fail. Check it, or undo the write.")
    void loginNotTried(String reason);

    @LogMessage(level = Logger.Level.WARN)
    @Message(id = 5705, value = "It is not known whether the live beans can use the values of a write: %s. If the write is "
            + "made, check with raft-config status that no bean fails.")
    void beanNotRehearsed(String reason);
}
