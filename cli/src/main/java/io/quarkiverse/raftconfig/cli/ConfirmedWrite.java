package io.quarkiverse.raftconfig.cli;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.properties.PropertyPage;
import io.quarkiverse.raftconfig.cli.client.CommandFailure;
import io.quarkiverse.raftconfig.cli.client.Json;
import io.quarkiverse.raftconfig.cli.client.Request;
import io.quarkiverse.raftconfig.cli.client.StoreClient;
import io.quarkiverse.raftconfig.cli.report.WriteReport;
import io.quarkiverse.raftconfig.cli.report.WriteResponse;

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
    WriteResponse run(boolean isDryRun, boolean isConfirmed) {
        StoreWrite write = new StoreWrite(context, store);
        Result result = isDryRun ? new Result(preview(), null) : make(write, isConfirmed);
        write.finish(result.response,
                () -> result.shown == null ? report.of(result.response) : report.after(result.shown, result.response));
        return result.response;
    }

    /** @param shown the preview that the user has confirmed; null if there was none */
    private record Result(WriteResponse response, @Nullable WriteResponse shown) {
    }

    /** Whether the response to a dry run has nothing to write. */
    private static boolean isEmpty(WriteResponse preview) {
        return preview.changes().isEmpty() && preview.plans().isEmpty() && preview.confirmed().isEmpty();
    }

    private WriteResponse preview() {
        return WriteResponse.of(completion.apply(store.send(request.apply(true).header("If-Match", "*")).json()));
    }

    private Result make(StoreWrite write, boolean isConfirmed) {
        WriteResponse shown = null;
        long deadline = store.deadline();
        while (true) {
            long revision = store.send(context.request("GET", "properties").with("prefix", prefix).with("limit", 1))
                    .as(PropertyPage.class).revision();
            if (!isConfirmed) {
                WriteResponse preview = preview();
                if (isEmpty(preview)) {
                    return new Result(WriteResponse.of(preview.json().with("dryRun", null).with("revision", revision)), null);
                } else if (shown == null || !actions(preview).equals(actions(shown))) {
                    context.confirm(report.beforeQuestion(preview), "Make these changes in " + store.title() + "?");
                    shown = preview;
                    deadline = store.deadline();
                }
            }
            try {
                Json response = write.send(request.apply(false).ifMatch(revision)).json();
                return new Result(WriteResponse.of(completion.apply(response)), shown);
            } catch (CommandFailure failure) {
                if (!failure.is("revision-mismatch") || System.nanoTime() - deadline > 0) {
                    throw failure;
                }
            }
        }
    }

    /** What the user agrees to. Unlike the report, it has whole values. */
    private static List<?> actions(WriteResponse preview) {
        return List.of(
                preview.changes().stream().map(it -> Arrays.asList(it.name(), it.old(), it.value(), it.notes().replaces()))
                        .toList(),
                preview.plans(), preview.drift(), preview.outcome().checks().cancelled());
    }
}
