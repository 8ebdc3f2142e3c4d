package io.quarkiverse.raftconfig.sim;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cluster.ports.NodeEventLoop;
import io.quarkiverse.raftconfig.cluster.ports.PeerResponse;
import io.quarkiverse.raftconfig.cluster.ports.PeerTransport;
import io.quarkiverse.raftconfig.cluster.ports.RequestFailure;
import io.quarkiverse.raftconfig.raft.NodeId;

/** The requests of one node to its peers that are not answered yet. */
public final class OpenRequests {
    private final Set<Asked> open = new LinkedHashSet<>();

    /** One request. */
    public static final class Asked {
        private final NodeId to;
        private final CompletableFuture<PeerResponse> answer = new CompletableFuture<>();
        private NodeEventLoop.@Nullable Timer limit;

        private Asked(NodeId to) {
            this.to = to;
        }

        public CompletableFuture<PeerResponse> answer() {
            return answer;
        }
    }

    /**
     * Adds a request, which is lost after the timeout.
     *
     * @throws Violation if the timeout is not positive: nothing waits for the answer any more
     */
    public Asked ask(NodeId to, NodeEventLoop loop, long timeoutMillis) {
        if (timeoutMillis <= 0) {
            throw new Violation("TimeLeft", to + " is asked for something with a timeout of " + timeoutMillis + " ms");
        }
        Asked asked = new Asked(to);
        open.add(asked);
        asked.limit = loop.schedule(timeoutMillis, () -> lose(asked, "the time is over"));
        return asked;
    }

    /** @param response null if the peer failed to process the request */
    public void answered(Asked asked, @Nullable PeerResponse response) {
        if (close(asked)) {
            asked.answer.complete(response == null
                    ? new PeerResponse.Failed(RequestFailure.OUTCOME_UNKNOWN, "it failed there")
                    : response);
        }
    }

    /** The connection to that node broke. */
    public void broken(NodeId to) {
        for (Asked asked : List.copyOf(open)) {
            if (asked.to.equals(to)) {
                lose(asked, "the connection broke");
            }
        }
    }

    /** The requesting node has stopped. */
    public void stopped() {
        List.copyOf(open).forEach(asked -> lose(asked, "this node has stopped"));
    }

    /** The requesting process is dead: it gets no answer. */
    void forget() {
        open.clear();
    }

    private void lose(Asked asked, String reason) {
        if (close(asked)) {
            asked.answer.completeExceptionally(new PeerTransport.AnswerLostException(asked.to, reason));
        }
    }

    private boolean close(Asked asked) {
        if (asked.limit != null) {
            asked.limit.cancel();
        }
        return open.remove(asked);
    }
}
