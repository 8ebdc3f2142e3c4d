package io.quarkiverse.raftconfig.rest.docs;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import io.quarkiverse.raftconfig.Changes;
import io.quarkiverse.raftconfig.Comparison;
import io.quarkiverse.raftconfig.ConfigChanged;
import io.quarkiverse.raftconfig.ConfigStore;
import io.quarkiverse.raftconfig.ConfigWatch;
import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.FailureCode;
import io.quarkiverse.raftconfig.OnPrefix;
import io.quarkiverse.raftconfig.PlannedChange;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.PropertyChange;
import io.quarkiverse.raftconfig.ReactiveConfigStore;
import io.quarkiverse.raftconfig.Refused;
import io.quarkiverse.raftconfig.Revision;
import io.quarkiverse.raftconfig.RevisionCause;
import io.quarkiverse.raftconfig.RevisionMismatch;
import io.quarkiverse.raftconfig.UndoResult;
import io.quarkiverse.raftconfig.WatchEvent;
import io.quarkiverse.raftconfig.WriteOptions;
import io.quarkiverse.raftconfig.WriteResult;
import io.smallrye.mutiny.Uni;

/** The examples of docs/how-to/java-api.md. {@link JavaApiPageTest} runs them. */
@Singleton
public class StoreExamples {
    final Queue<String> seen = new ConcurrentLinkedQueue<>();

    @Inject
    ConfigStore store;

    @Inject
    ReactiveConfigStore reactiveStore;

    void raiseDiscount(int by) {
        while (true) {
            Property discount = store.get("shop.discount-percent").orElseThrow();
            String higher = Integer.toString(Integer.parseInt(discount.value()) + by);
            try {
                store.put(discount.name(), higher,
                        WriteOptions.DEFAULTS.withExpectation(Expectation.revision(discount.revision())));
                return;
            } catch (RevisionMismatch e) {
                // Somebody else has changed it: read it again.
            }
        }
    }

    void tryDiscount(int percent) {
        store.put("shop.discount-percent", Integer.toString(percent),
                WriteOptions.DEFAULTS.withTrial(Duration.ofSeconds(10)));
    }

    List<String> problems(String discount) {
        try {
            store.put("shop.discount-percent", discount);
            return List.of();
        } catch (Refused e) {
            return e.violations().stream().map(it -> it.code() + ": " + it.name() + " " + it.message()).toList();
        }
    }

    void openShop() {
        store.apply(Changes.none()
                .put("shop.open", "true")
                .put("shop.banner", "Welcome")
                .remove("shop.notice"));
    }

    boolean announceSale() {
        WriteResult result = store.transact(Comparison
                .when("shop.open", Expectation.value("true"))
                .and("shop.notice", Expectation.absent())
                .then(Changes.none().put("shop.banner", "Sale"))
                .otherwise(Changes.none().put("shop.banner", "Sale from tomorrow")));
        return result.succeeded();
    }

    void startSaleUntil(Instant end) {
        store.put("shop.discount-percent", "20", WriteOptions.DEFAULTS.withUntil(end));
    }

    void cancelEnds() {
        for (PlannedChange change : store.planned("shop.")) {
            store.cancelPlanned(change.name());
        }
    }

    boolean undoLastChange() {
        Revision last = store.history("shop.banner").getFirst();
        try {
            store.undo(last.revision(), WriteOptions.DEFAULTS.withComment("wrong banner"));
            return true;
        } catch (Refused e) {
            if (e.code().equals(FailureCode.UNDO_OUTDATED)) {
                return false; // Somebody has changed one of its properties again.
            }
            throw e;
        }
    }

    List<String> previewUndo(long revision) {
        UndoResult preview = store.undo(revision, WriteOptions.DEFAULTS.asDryRun());
        return preview.changes().stream().map(it -> it.type() + " " + it.name()).toList();
    }

    List<String> bannerHistory() {
        return store.history("shop.banner").stream().map(it -> it.revision() + ": " + switch (it.cause()) {
            case RevisionCause.Undo undo -> "undo of " + undo.undoneRevision();
            case RevisionCause.Import file -> "import from " + file.source();
            default -> "change";
        }).toList();
    }

    void onChange(@Observes @OnPrefix("shop.") ConfigChanged event) {
        for (PropertyChange change : event.revision().changes()) {
            seen.add(change.type() + " " + change.name());
        }
    }

    String nextBanner() {
        try (ConfigWatch watch = store.watch("shop.banner")) {
            while (true) {
                WatchEvent event = watch.next(Duration.ofSeconds(10)).orElseThrow();
                if (event instanceof WatchEvent.Change change) {
                    Property banner = change.revision().changes().getFirst().after();
                    return banner == null ? "" : banner.value();
                }
            }
        }
    }

    Uni<String> changeBanner(String banner) {
        return reactiveStore.put("shop.banner", banner)
                .map(written -> "revision " + written.revision());
    }
}
