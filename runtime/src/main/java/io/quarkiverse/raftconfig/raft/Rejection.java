package io.quarkiverse.raftconfig.raft;

/** A message that this node rejected or ignored, and why. For the log only: the algorithm does not use it. */
public record Rejection(Message message, String reason) {
    /** One line without the message's content, which may be long. */
    @Override
    public String toString() {
        return message.getClass().getSimpleName() + " of node " + message.from().node() + " in term " + message.term() + ": "
                + reason;
    }
}
