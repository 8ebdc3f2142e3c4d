package io.quarkiverse.raftconfig.api.webhooks;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.json.EvenNull;
import io.quarkiverse.raftconfig.api.json.IfAny;
import io.quarkiverse.raftconfig.api.json.Inline;
import io.quarkiverse.raftconfig.api.properties.CauseView;

/** What an event says. It has names, but never a value. docs/reference/webhooks.md explains the fields. */
public sealed interface EventData {

    Origin origin();

    record Origin(@Nullable String store, @Nullable String application, @Nullable String url) {
    }

    /** The first names, and the number of all. */
    record Names(List<String> names, int nameCount) {
    }

    /** A revision has changed properties, a proposal or a plan. */
    record Revision(
            @Inline Origin origin,
            long revision,
            String by,
            @Nullable String comment,
            CauseView cause,
            @Inline Names names,
            @IfAny List<String> revealed,
            @IfAny boolean mayBeIncomplete,
            @Nullable Proposal proposal) implements EventData {
    }

    record Proposal(long revision, String by, @IfAny String outcome) {
    }

    record Missed(
            @Inline Origin origin,
            long fromRevision,
            long toRevision,
            @Nullable Rejected rejected) implements EventData {
    }

    record Rejected(String id, String type, DeliveryView result) {
    }

    record StartFailed(
            @Inline Origin origin,
            String build,
            int failedStarts,
            @Nullable Long lastGoodRevision,
            @Inline @Nullable Names changed,
            @IfAny List<String> missing) implements EventData {
    }

    record StartRecovered(
            @Inline Origin origin,
            String build,
            @EvenNull @Nullable String failure) implements EventData {
    }

    record TrialFailed(
            @Inline Origin origin,
            String by,
            String result,
            @Inline Names names,
            @Nullable String reason) implements EventData {
    }

    record Tested(@Inline Origin origin) implements EventData {
    }

    /** The events that have waited for a chat. It is only sent as a message. */
    record Combined(@Inline Origin origin, List<Line> lines, int count, int leftOut) implements EventData {
    }

    /** The events of one application and one type. */
    record Line(
            String type,
            EventData first,
            int count,
            long toRevision,
            @Inline Names names,
            List<String> revealed,
            List<String> authors) {
    }
}
