package io.quarkiverse.raftconfig.cli;

import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.StoreClient;
import io.quarkiverse.raftconfig.cli.report.WriteReport;

/**
 * A write of many properties, which the user sees first. It is made only if its names have not changed since its preview.
 * Otherwise it is previewed again, and the user is asked again if it would now do something else.
 *
 * @param prefix of the properties that the caller may read; null for all
 * @param request makes the write or, for true, its dry run
 * @param completion adds to a response what only the caller knows
 */
record ConfirmedWrite(CommandContext context, StoreClient store, @Nullable String prefix, Function<Boolean, Request> request,
        UnaryOperator<Json> completion, WriteReport report) {

    ConfirmedWrite(CommandContext context, StoreClient store, @Nullable String prefix, Function<Boolean, Request> request,
            UnaryOperator<Json> completion) {
        this(context, store, prefix, request, completion, context.writeReport(store));
    }

    /**
     * Shows the response, and returns it.
     *
     * @param isConfirmed whether to write without a question
     */
    Json run(boolean isDryRun, boolean isConfirmed) {
        StoreWrite write = new StoreWrite(context, store);
        Result result = isDryRun ? new Result(preview(), Json.MISSING) : make(write, isConfirmed);
        write.finish(result.response, () -> result.shown.isMissing() ? report.of(result.response)
                : report.after(result.shown, result.response));
        return result.response;
    }

    /** @param shown the preview that the user has confirmed; missing if there was none */
    private record Result(Json response, Json shown) {
    }

    /** Whether the response to a dry run has nothing to write. */
    private static boolean isEmpty(Json preview) {
        return Stream.of("changes", "plans", "confirmed").allMatch(it -> preview.list(it).isEmpty());
    }

    private Json preview() {
        return completion.apply(store.send(request.apply(true).header("If-Match", "*")).json());
    }

    private Result make(StoreWrite write, boolean isConfirmed) {
        Json shown = Json.MISSING;
        long deadline = store.deadline();
        while (true) {
            String revision = store.send(context.request("GET", "properties").with("prefix", prefix).with("limit", 1)).json()
                    .text("revision");
            if (!isConfirmed) {
                Json preview = preview();
                if (isEmpty(preview)) {
                    return new Result(preview.with("dryRun", null).with("revision", Long.valueOf(revision)), Json.MISSING);
                } else if (shown.isMissing() || !actions(preview).equals(actions(shown))) {
                    context.confirm(report.beforeQuestion(preview), "Make these changes in " + store.title() + "?");
                    shown = preview;
                    deadline = store.deadline();
                }
            }
            try {
                return new Result(completion.apply(write.send(request.apply(false).ifMatch(revision))), shown);
            } catch (CommandFailure failure) {
                if (!failure.is("revision-mismatch") || System.nanoTime() - deadline > 0) {
                    throw failure;
                }
            }
        }
    }

    /** What the user agrees to. Unlike the report, it has whole values. */
    private static String actions(Json preview) {
        return List
                .of(preview.list("changes").stream()
                        .map(it -> List.of(it.at("name"), it.at("old"), it.at("value"), it.at("replaces"))).toList(),
                        preview.list("plans"), preview.list("drift"), preview.list("cancelled"))
                .toString();
    }
}
