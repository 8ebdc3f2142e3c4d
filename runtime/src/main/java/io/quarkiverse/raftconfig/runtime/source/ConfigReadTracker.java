package io.quarkiverse.raftconfig.runtime.source;

import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.annotation.Priority;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;

/**
 * Records which names the application has looked up, including missing ones, and how often since its start. So a write can
 * report whether a property is used. It stores no values, and at most {@link #CHARACTERS_MAX} of names. Thread-safe.
 * <p>
 * It is the outermost interceptor. A config source sees only what the others make of a name: profiles, expressions and former
 * names.
 */
@Priority(Integer.MAX_VALUE - 1)
public final class ConfigReadTracker implements ConfigSourceInterceptor {

    /** Reads after the start are counted up to this. */
    public static final int MANY = 100;
    /** From this many reads on, code probably reads a name at each use. The creation of a bean makes fewer. */
    public static final int SEVERAL = 3;

    /** About 25,000 names. The start of Quarkus asks for a few thousand. */
    static final int CHARACTERS_MAX = 3_000_000;
    /** What an entry takes besides its name. */
    private static final int ENTRY_CHARACTERS = 100;

    /** Bound while this extension itself reads. */
    private static final ScopedValue<Boolean> OWN = ScopedValue.newInstance();

    private final Map<String, Seen> seen = new ConcurrentHashMap<>();
    private final Queue<String> pending = new ConcurrentLinkedQueue<>();
    private final AtomicInteger characters = new AtomicInteger();
    private volatile boolean overflowed;
    private volatile @Nullable ConfigSourceInterceptorContext otherInterceptors;
    /** Null during the start. */
    private volatile @Nullable Runnable onPending;

    private volatile Consumer<String> onRead = name -> {
    };

    private static final class Seen {
        final AtomicInteger later = new AtomicInteger();
        volatile int lastHash;
        volatile boolean lastWasStored;
        volatile boolean lastWasExpression;
    }

    /** Calls {@code reader} on this thread. Its reads are not those of the application. */
    public static <T> T unseen(Supplier<T> reader) {
        return ScopedValue.where(OWN, true).call(reader::get);
    }

    @Override
    public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
        if (otherInterceptors == null) {
            otherInterceptors = context;
        }
        ConfigValue value = context.proceed(name);
        saw(name, value);
        return value;
    }

    @Override
    public Iterator<String> iterateNames(ConfigSourceInterceptorContext context) {
        otherInterceptors = context;
        return context.iterateNames();
    }

    /**
     * The names that a start would list, with the state that this thread sees. The configuration itself can't do that without
     * caching them for all threads. It must have listed its names once.
     */
    public Iterator<String> listNames() {
        return Objects.requireNonNull(otherInterceptors).iterateNames();
    }

    /** Called for each read of the configuration. A name that is read often costs one lookup in a map. */
    void saw(String name, @Nullable ConfigValue value) {
        Seen known = seen.get(name);
        boolean counts = known == null ? !overflowed && mayMatter(name, value) : known.later.get() < MANY;
        if (counts && !OWN.isBound() && !RaftConfigSource.isReading()) {
            count(name, known, value);
        }
    }

    /** A name that is too long to be stored can only depend on stored ones by its expression. */
    private static boolean mayMatter(String name, @Nullable ConfigValue value) {
        return name.length() <= PropertyName.BYTES_MAX || (value != null && value.getRawValue() != null);
    }

    private void count(String name, @Nullable Seen known, @Nullable ConfigValue value) {
        Seen reads = known != null ? known : add(name);
        if (reads == null) {
            return;
        }
        reads.lastHash = hash(value);
        reads.lastWasStored = value != null && RaftConfigSource.NAME.equals(value.getConfigSourceName());
        reads.lastWasExpression = value != null && value.getRawValue() != null && value.getRawValue().contains("${");
        Runnable listener = onPending;
        // A live bean reads all its names again whenever one of them changes.
        boolean isCounted = !RaftConfigSource.isRecordingInputs();
        if (isCounted) {
            onRead.accept(name);
        }
        int later = listener == null || !isCounted ? 0 : reads.later.incrementAndGet();
        if (known == null || later == SEVERAL || later == MANY) {
            pending.add(name);
            if (listener != null) {
                listener.run();
            }
        }
    }

    private @Nullable Seen add(String name) {
        if (characters.addAndGet(name.length() + ENTRY_CHARACTERS) > CHARACTERS_MAX) {
            overflowed = true;
            return null;
        }
        Seen fresh = new Seen();
        return Objects.requireNonNullElse(seen.putIfAbsent(name, fresh), fresh);
    }

    private static int hash(@Nullable ConfigValue value) {
        return Objects.hashCode(value == null ? null : value.getValue());
    }

    /** @param listener called on the reading thread with each name whose read is counted, and with those of the start */
    public void onRead(Consumer<String> listener) {
        onRead = listener;
    }

    /** @param listener called on the reading thread when {@link #pollPending} has one more name, so it must not block */
    public void startHasEnded(Runnable listener) {
        onPending = listener;
    }

    /** Takes the next name that is new, or has reached {@link #SEVERAL} or {@link #MANY} reads; null if there is none. */
    public @Nullable String pollPending() {
        return pending.poll();
    }

    public boolean hasPending() {
        return !pending.isEmpty();
    }

    public Set<String> names() {
        return Collections.unmodifiableSet(seen.keySet());
    }

    /** Up to {@link #MANY}. */
    public int readsSinceStart(String name) {
        Seen reads = seen.get(name);
        return reads == null ? 0 : reads.later.get();
    }

    /** The names whose last read has returned a stored value, if that read was after the start. */
    public Stream<String> readFromStoreSinceStart() {
        return seen.entrySet().stream().filter(it -> it.getValue().lastWasStored && it.getValue().later.get() > 0)
                .map(Map.Entry::getKey);
    }

    /** Whether the last read of {@code name} has returned another value. Not known after {@link #MANY} reads. */
    public boolean lastReadDiffers(String name, ConfigValue value) {
        Seen reads = seen.get(name);
        return reads != null && reads.lastHash != hash(value);
    }

    /**
     * The names to which the expressions refer that the application has read. It works even if the configuration could not be
     * built. May block.
     */
    public Set<String> referredTo(RaftConfigSource source) {
        ConfigSourceInterceptorContext context = otherInterceptors;
        return context == null ? Set.of()
                : seen.entrySet().stream().filter(it -> it.getValue().lastWasExpression)
                        .flatMap(it -> source.lookups(() -> context.proceed(it.getKey())).stream()).collect(Collectors.toSet());
    }

    /** Looks a name up without counting that. It works even if the configuration could not be built. May block. */
    public @Nullable ConfigValue peek(String name) {
        ConfigSourceInterceptorContext context = otherInterceptors;
        return context == null ? null : unseen(() -> Optional.ofNullable(context.proceed(name))).orElse(null);
    }

    /** Whether the last read of {@code name} has returned no value, or an empty one. */
    public boolean lastReadWasEmpty(String name) {
        Seen reads = seen.get(name);
        return reads != null && reads.lastHash == 0;
    }

    /** Whether the application has asked for more names than fit. Then it may have read any name. */
    public boolean haveOverflowed() {
        return overflowed;
    }
}
