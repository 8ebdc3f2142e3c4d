package io.quarkiverse.raftconfig.fleet.followers.wire;

import static io.quarkiverse.raftconfig.cluster.wire.http2.PeerTransportTest.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import javax.net.ssl.X509ExtendedTrustManager;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.quarkiverse.raftconfig.cluster.wire.http2.PeerTlsTest;
import io.quarkiverse.raftconfig.cluster.wire.http2.TransportNode;
import io.quarkiverse.raftconfig.cluster.wire.tls.PeerSecurity;
import io.quarkiverse.raftconfig.cluster.wire.tls.SecretCredentials;
import io.quarkiverse.raftconfig.cluster.wire.tls.SharedFollowerToken;
import io.quarkiverse.raftconfig.fleet.followers.ports.FeedTransport.UnreachableException;
import io.quarkiverse.raftconfig.messages.Logged;
import io.quarkiverse.raftconfig.raft.NodeId;

/** Who may follow a node, and whom a follower accepts as its source. */
class FollowerTrustTest {
    private static final String OLD = "the secret that the nodes had before";
    private static final String NEW = "the secret that the nodes are to have";

    private final List<FeedNode> nodes = new ArrayList<>();

    @AfterEach
    void closeAll() {
        nodes.forEach(FeedNode::close);
    }

    @Test
    void aFollowerWithTheSecretMayServeOthers() {
        // given a node, a follower with the same secret, and a follower of that one
        FeedNode member = withSecret("member", NEW, null).open();
        FeedNode follower = withSecret("follower", NEW, null).open();
        follower.follow(member);
        FeedNode.End last = withToken("last", NEW).follow(follower);

        // then the node knows that it can refer others to the first, and the last knows whom it follows
        FeedNode.End atMember = accepted(member);
        assertThat(atMember.call(atMember.link::mayServe)).isTrue();
        assertThat(atMember.call(atMember.link::name)).isEqualTo("follower");
        assertThat(atMember.call(atMember.link::host)).isEqualTo("127.0.0.1");
        assertThat(last.call(last.link::name)).isEqualTo("follower");
        assertThat(last.call(last.link::mayServe)).isTrue();
    }

    @Test
    void aFollowerWithATokenMayOnlyFollow() {
        // given a follower with a token, which calls itself like the node
        FeedNode member = withSecret("member", NEW, null).open();
        FeedNode holder = withToken("member", NEW).open();
        holder.follow(member);

        // then the node knows that nobody may follow it
        FeedNode.End atMember = accepted(member);
        assertThat(atMember.call(atMember.link::mayServe)).isFalse();
        assertThat(atMember.call(atMember.link::name)).isEqualTo("member");

        // and if it serves all the same, nobody does
        for (FeedNode other : List.of(withSecret("a", NEW, null), withToken("b", NEW), withSecret("c", NEW, OLD))) {
            assertThat(other.failureAt(holder.address())).contains("its certificate is not from an authority");
        }
        assertThat(holder.accepted).isEmpty();
    }

    @Test
    void aTokenDoesNotOpenThePeerPort() {
        // given a node, and somebody with a token who speaks the protocol of peers
        try (Logged logged = Logged.forOperators();
                TransportNode member = new TransportNode("a", 1, null, TransportNode.settings(), TransportNode.tls("a", NEW));
                TransportNode holder = new TransportNode("b", 1, null, TransportNode.settings(),
                        new PeerSecurity(SecretCredentials.of(SharedFollowerToken.of(NEW), new NodeId("b")), false))) {
            member.open();
            holder.open();

            // when each dials the other, then neither connects
            holder.connectTo(member);
            member.connectTo(holder);
            soon().untilAsserted(() -> assertThat(holder.notConnected().get(member.replica.node()))
                    .contains("it rejects the certificate of this node"));
            soon().untilAsserted(() -> assertThat(member.notConnected().get(holder.replica.node()))
                    .contains("its certificate is not from an authority"));
            assertThat(member.connected).isEmpty();
            assertThat(logged.messages())
                    .anyMatch(it -> it.contains("Node a rejected a connection from 127.0.0.1 to its peer"));
        }
    }

    @Test
    void rejectsStrangers() {
        FeedNode member = withSecret("member", NEW, null).open();
        try (Logged logged = Logged.forOperators()) {
            // given somebody with another secret, with a token of it, and without any
            assertThat(withSecret("a", OLD, null).failureAt(member.address())).contains("its certificate is not from");
            assertThat(withToken("b", OLD).failureAt(member.address())).contains("its certificate is not from",
                    "A follow token must be made from the secret of those nodes");
            assertThat(node("c", PeerSecurity.NONE).failureAt(member.address())).contains("If it requires TLS");

            // then nobody follows, and the log shows who tried
            assertThat(member.accepted).isEmpty();
            soon().untilAsserted(() -> assertThat(logged.messages())
                    .anyMatch(it -> it.contains("Node member rejected a connection from 127.0.0.1 to its followers' port: "
                            + "it speaks without TLS")));
        }
    }

    /** A rejection stops a follower that would start or become ready during an outage. */
    @Test
    void wrongCredentialsAreARejection() {
        FeedNode member = withSecret("member", NEW, null).open();
        PeerSecurity trustsAll = new PeerSecurity(new TrustsAll(SecretCredentials.of(OLD, null, new NodeId("c"))), false);

        for (FeedNode follower : List.of(withSecret("a", OLD, null), withToken("b", OLD), node("c", trustsAll))) {
            assertThat(follower.unreachableAt(member.address()).isRejection()).isTrue();
        }
    }

    @Test
    void aRejectionCountsEvenIfOtherAddressesFailLater() {
        // given a name with the address of a member, and many times that of a node that is full
        FeedNode member = withSecret("member", NEW, null).open();
        FeedNode full = new FeedNode("full", PeerSecurity.NONE,
                new FeedSettings("127.0.0.2", member.port(), 0, 100, 30_000, 30_000));
        nodes.add(full.open());
        List<String> hosts = new ArrayList<>(Collections.nCopies(20, "127.0.0.2"));
        hosts.add("127.0.0.1");
        FeedNode follower = new FeedNode(new PeerSecurity(SecretCredentials.of(OLD, null, new NodeId("a")), false), hosts);
        nodes.add(follower);

        // when a follower with another secret tries them in any order
        UnreachableException failure = follower.unreachableAt("shop-peers:" + member.port());

        // then it reports the rejection
        assertThat(failure).hasMessageContaining("its certificate is not from an authority");
        assertThat(failure.isRejection()).isTrue();
    }

    @Test
    void anExpiredCertificateOfTheMemberIsAnOutage() throws GeneralSecurityException {
        // given a follower with the right secret, in whose year the certificate of the member has expired
        FeedNode member = withSecret("member", NEW, null).open();
        X509ExtendedTrustManager trust = PeerTlsTest.trustAfterExpiry(NEW);
        FeedNode follower = node("a", new PeerSecurity(
                new SecretCredentials(SecretCredentials.of(NEW, null, new NodeId("a")).keyManager(), trust, trust), false));

        UnreachableException failure = follower.unreachableAt(member.address());

        assertThat(failure).hasMessage("its certificate has expired");
        assertThat(failure.isRejection()).isFalse();
    }

    @Test
    void aMemberThatIsDownIsAnOutage() {
        FeedNode gone = new FeedNode("member", PeerSecurity.NONE).open();
        gone.close();

        assertThat(withToken("a", NEW).unreachableAt(gone.address()).isRejection()).isFalse();
    }

    /** The client does not check who serves: the server must still check who follows. */
    @Test
    void rejectsAFollowerThatAcceptsEveryServer() {
        FeedNode member = withSecret("member", NEW, null).open();
        SecretCredentials credentials = SecretCredentials.withFollowers(OLD, null, new NodeId("a"));
        FeedNode stranger = node("a", new PeerSecurity(new TrustsAll(credentials), false));

        assertThat(stranger.failureAt(member.address())).contains("it rejects the certificate of this node");
        assertThat(member.accepted).isEmpty();
    }

    /** Two rolling restarts of the nodes; the followers get their new tokens in between. */
    @Test
    void theSecretCanBeReplacedWhileOthersFollow() {
        // given nodes before, during and after the change
        FeedNode before = withSecret("before", OLD, null).open();
        FeedNode during = withSecret("during", NEW, OLD).open();
        FeedNode after = withSecret("after", NEW, null).open();

        // then followers with the old secret or token can follow until the second restart
        for (FeedNode old : List.of(withSecret("a", OLD, null), withToken("b", OLD))) {
            assertThat(old.follow(before).events).isEmpty();
            assertThat(old.follow(during).events).isEmpty();
            assertThat(old.failureAt(after.address())).isNotEmpty();
        }
        // and those with the new ones after the first
        for (FeedNode renewed : List.of(withSecret("c", NEW, null), withToken("d", NEW))) {
            assertThat(renewed.follow(during).events).isEmpty();
            assertThat(renewed.follow(after).events).isEmpty();
            assertThat(renewed.failureAt(before.address())).isNotEmpty();
        }
        // and those with both all the time
        FeedNode both = withSecret("e", NEW, OLD);
        for (FeedNode node : List.of(before, during, after)) {
            assertThat(both.follow(node).events).isEmpty();
        }
    }

    /** As while a cluster moves to TLS. */
    @Test
    void usesPlainTextOnlyIfBothAllowIt() {
        // given nodes that also accept plain text
        PeerSecurity both = new PeerSecurity(SecretCredentials.withFollowers(NEW, null, new NodeId("a")), true);
        FeedNode plain = node("plain", PeerSecurity.NONE).open();
        FeedNode mixed = node("mixed", both).open();
        FeedNode strict = withSecret("strict", NEW, null).open();

        // then each can follow those that have something in common with it
        FeedNode.End inPlainText = node("b", both).follow(plain);
        assertThat(inPlainText.call(inPlainText.link::name)).isNull();
        assertThat(inPlainText.call(inPlainText.link::mayServe)).isTrue();
        FeedNode.End encrypted = node("c", both).follow(mixed);
        assertThat(encrypted.call(encrypted.link::name)).isEqualTo("a");
        node("d", PeerSecurity.NONE).follow(mixed);
        node("e", both).follow(strict);
        withToken("f", NEW).follow(mixed);
        assertThat(withToken("g", NEW).failureAt(plain.address())).contains("it answers without TLS", "followers.port");
    }

    /** Part of the format: tokens must work with later versions. This one was computed by another library. */
    @Test
    void theSameSecretMakesTheSameTokenForEver() {
        assertThat(SharedFollowerToken.of("one secret of at least 32 characters").text()).isEqualTo("raftfollow_"
                + "IbN2jilixs2-gwvXK1aSkSuPBgF8HJyhNeC-7J3YCQ0wWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAQRh7lk1mfQtDM7AVUaKI7I9Wc6"
                + "Cb4Si-wkAYWnrp15qGj1ZDjjQmm3THk5AdzzHD_-LiEBdL7yt-Pso9f8KSXuB-1M2w");
    }

    @Test
    void aTokenHidesTheSecretAndItself() {
        SharedFollowerToken token = SharedFollowerToken.of(NEW);
        assertThat(token.text()).startsWith("raftfollow_").doesNotContain(NEW);
        assertThat(token.toString()).isEqualTo("SharedFollowerToken");
        assertThat(SharedFollowerToken.parse(" " + token.text() + "\n").text()).isEqualTo(token.text());
    }

    @ParameterizedTest
    @ValueSource(ints = { 12, 40, 100, 169, 180 })
    void aTokenThatWasCutOffIsNotAccepted(int length) {
        String text = SharedFollowerToken.of(NEW).text();
        String cut = text.substring(0, Math.min(length, text.length() - 1));

        assertThatThrownBy(() -> SharedFollowerToken.parse(cut)).hasMessageContaining("cut off when it was copied")
                .hasMessageNotContaining(cut).hasNoCause();
    }

    @Test
    void aTokenWithAnotherCharacterIsNotAccepted() {
        String text = SharedFollowerToken.of(NEW).text();
        char other = text.charAt(50) == 'A' ? 'B' : 'A';

        assertThatThrownBy(() -> SharedFollowerToken.parse(text.substring(0, 50) + other + text.substring(51)))
                .hasMessageContaining("was changed");
        assertThatThrownBy(() -> SharedFollowerToken.parse(NEW)).hasMessage("does not begin with raftapp_ or raftfollow_");
    }

    private static FeedNode.End accepted(FeedNode source) {
        soon().until(() -> !source.accepted.isEmpty());
        return source.accepted.getFirst();
    }

    private FeedNode withSecret(String id, String secret, @Nullable String previous) {
        return node(id, new PeerSecurity(SecretCredentials.withFollowers(secret, previous, new NodeId(id)), false));
    }

    private FeedNode withToken(String id, String secret) {
        SharedFollowerToken token = SharedFollowerToken.parse(SharedFollowerToken.of(secret).text());
        return node(id, new PeerSecurity(SecretCredentials.of(token, new NodeId(id)), false));
    }

    private FeedNode node(String id, PeerSecurity security) {
        FeedNode node = new FeedNode(id, security);
        nodes.add(node);
        return node;
    }
}
