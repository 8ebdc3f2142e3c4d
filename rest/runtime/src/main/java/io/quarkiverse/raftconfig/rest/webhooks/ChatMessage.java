package io.quarkiverse.raftconfig.rest.webhooks;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.quarkiverse.raftconfig.api.webhooks.DeliveryView;
import io.quarkiverse.raftconfig.api.webhooks.EventData;
import io.quarkiverse.raftconfig.rest.http.Json;
import io.quarkiverse.raftconfig.rest.webhooks.WebhookEvent.EventType;

/**
 * An event as a message for Slack, and for chats that accept Slack's webhooks. Everything that a user has written is shown as
 * code, so it can't mention anybody, add a link or change the layout.
 */
final class ChatMessage {

    private static final int NAMES_MAX = 10;
    /** With these lengths, a block stays below the 3,000 characters that Slack accepts. */
    private static final int NAME_LENGTH_MAX = 120;
    private static final int COMMENT_LENGTH_MAX = 600;
    private static final String ZERO_WIDTH_SPACE = "\u200b";
    private static final String FULLWIDTH_LESS_THAN = "\uff1c";
    private static final int AUTHORS_MAX = 3;

    private ChatMessage() {
    }

    static ObjectNode of(WebhookEvent event) {
        EventData data = event.data();
        EventData.Origin origin = data.origin();
        String place = Stream.of(origin.application(), origin.store()).filter(Objects::nonNull).map(ChatMessage::name)
                .collect(Collectors.joining(" in "));
        List<String> paragraphs = new ArrayList<>();
        paragraphs.add((place.isEmpty() ? "" : place + ": ") + sentence(event.type(), data)
                + (data instanceof EventData.Revision revision ? revealed(revision.revealed()) + comment(revision) : ""));
        if (data instanceof EventData.Combined combined) {
            combined.lines().forEach(line -> paragraphs.add("• " + line(line) + revealed(line.revealed())));
            if (combined.leftOut() > 0) {
                paragraphs.add("• More events are in the history: " + combined.leftOut() + ".");
            }
        }
        if (origin.url() != null) {
            paragraphs.add(paragraphs.removeLast() + "\n<" + origin.url() + "|Open the console>");
        }
        // Slack shows the blocks, where "verbatim" keeps it from finding links by itself. Other chats show the text.
        ObjectNode message = Json.object().put("text", withoutEntities(String.join("\n", paragraphs))).put("unfurl_links",
                false);
        paragraphs.forEach(it -> message.withArray("blocks").addObject().put("type", "section").putObject("text")
                .put("type", "mrkdwn").put("text", it).put("verbatim", true));
        return message;
    }

    /**
     * Mattermost shows the entities in code as they are. But it finds Slack's links and mentions even there, and so may Slack
     * in its notifications. These all begin with a less-than sign, so a similar character takes its place.
     */
    private static String withoutEntities(String text) {
        return text.replace("&lt;", FULLWIDTH_LESS_THAN).replace("&gt;", ">").replace("&amp;", "&");
    }

    private static String comment(EventData.Revision data) {
        return data.comment() == null ? "" : "\nComment: " + code(data.comment(), COMMENT_LENGTH_MAX);
    }

    private static String sentence(EventType type, EventData data) {
        return switch (data) {
            case EventData.Revision revision -> ofRevision(type, revision);
            case EventData.StartFailed failed ->
                "New instances fail to start. Don't restart those that still run." + causes(failed);
            case EventData.StartRecovered _ -> "New instances start again. You can restart the others.";
            case EventData.TrialFailed trial -> author(trial.by()) + " has tried a change of " + names(trial.names())
                    + ", and the trial has failed."
                    + (trial.reason() == null ? "" : "\nReason: " + code(trial.reason(), COMMENT_LENGTH_MAX));
            case EventData.Missed missed -> missed.rejected() != null ? rejection(missed.rejected(), missed.toRevision())
                    : "The events of revisions " + missed.fromRevision() + " to " + missed.toRevision()
                            + " were not sent, because the history no longer has all of them.";
            case EventData.Combined combined -> combined.count() + " events were waiting, so here they are in one message.";
            case EventData.Tested _ -> "This is a test. The webhook works.";
        };
    }

    private static String ofRevision(EventType type, EventData.Revision data) {
        String person = author(data.by());
        String names = names(data.names());
        EventData.Proposal proposal = data.proposal();
        if (type == EventType.PLAN_DROPPED) {
            return "The change of " + names + " that " + person + " had planned was dropped. The history has the reason.";
        } else if (proposal == null || type == EventType.PROPERTIES_CHANGED) {
            return person + " has changed " + names + " in revision " + data.revision()
                    + (proposal != null && proposal.outcome().equals("approved")
                            ? ", by approving proposal " + proposal.revision() + "."
                            : ".");
        } else if (type == EventType.PROPOSAL_WAITING) {
            return person + " wants to change " + names + ". Proposal " + proposal.revision() + " waits for approval.";
        }
        return person + " has " + proposal.outcome() + " proposal " + proposal.revision() + " for " + names + ".";
    }

    private static String rejection(EventData.Rejected rejected, long revision) {
        DeliveryView result = rejected.result();
        return "The message about " + (revision > 0 ? "revision " + revision : "an event " + name(rejected.type()))
                + " was skipped, because this chat has rejected it repeatedly ("
                + (result.status() == null ? result.error() : "status " + result.status()) + ").";
    }

    private static String line(EventData.Line line) {
        EventType type = EventType.valueOf(line.type());
        if (line.count() == 1) {
            return sentence(type, line.first());
        } else if (line.first() instanceof EventData.Missed missed) {
            return "Some events of revisions " + missed.fromRevision() + " to " + line.toRevision()
                    + " are missing, because the history no longer has them.";
        }
        String authors = line.authors().stream().limit(AUTHORS_MAX).map(ChatMessage::author).collect(Collectors.joining(", "))
                + (line.authors().size() > AUTHORS_MAX ? " and others" : "");
        long first = line.first() instanceof EventData.Revision revision ? revision.revision() : line.toRevision();
        return line.count() + switch (type) {
            case PROPOSAL_WAITING -> " proposals were made by ";
            case PROPOSAL_ENDED -> " proposals were ended by ";
            case PLAN_DROPPED -> " planned changes were dropped. They were planned by ";
            default -> " changes were made by ";
        } + authors + " in revisions " + first + " to " + line.toRevision() + ": " + names(line.names()) + ".";
    }

    private static String causes(EventData.StartFailed data) {
        if (!data.missing().isEmpty()) {
            return " A value is missing for " + first(data.missing())
                    + (data.missing().size() > NAMES_MAX ? " and others." : ".");
        }
        EventData.Names changed = data.changed();
        return changed == null ? ""
                : " Changed since the last good start: "
                        + (changed.names().isEmpty() ? "no stored property that they use" : names(changed)) + ".";
    }

    /** Has only one name, because the message may already be close to its limit. */
    private static String revealed(List<String> names) {
        return names.isEmpty() ? ""
                : names.size() == 1 ? " The secret " + name(names.getFirst()) + " is now readable."
                        : " Several secrets are now readable, such as " + name(names.getFirst()) + ".";
    }

    private static String author(String by) {
        return by.isEmpty() ? "somebody" : name(by);
    }

    private static String names(EventData.Names names) {
        int more = names.nameCount() - NAMES_MAX;
        return first(names.names()) + (more > 0 ? " and " + more + " more" : "");
    }

    private static String first(List<String> names) {
        return names.stream().limit(NAMES_MAX).map(ChatMessage::name).collect(Collectors.joining(", "));
    }

    private static String name(String text) {
        return code(text, NAME_LENGTH_MAX);
    }

    /** Some chats find mentions and links in code too, so an invisible character breaks them. */
    private static String code(String written, int lengthMax) {
        String text = written.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+", " ").replace('`', '\'').strip()
                .replaceAll("(?i)@|:(?=//)|www(?=\\.)", "$0" + ZERO_WIDTH_SPACE)
                .replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        if (text.length() > lengthMax) {
            // Not within an entity or a surrogate pair.
            text = text.substring(0, lengthMax).replaceFirst("(&\\w*|\\p{Cs})$", "") + "…";
        }
        return "`" + (text.isEmpty() ? " " : text) + "`";
    }
}
