package io.quarkiverse.raftconfig.runtime.live;

import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.annotation.Priority;

import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.runtime.schema.Schema;
import io.quarkiverse.raftconfig.runtime.usage.PropertyReaderFinder;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Priorities;

/**
 * The code that reads the configuration of static initialization, which never has stored values. Code may keep that
 * configuration, and read it later. As an interceptor, this class comes after that of expressions, so that it sees the names to
 * which they refer, and before that of profiles. Thread-safe.
 */
@Priority(Priorities.LIBRARY + 250)
public final class EarlyReads implements ConfigSourceInterceptor {
    /**
     * A property that only this configuration has, and that no application knows. So code that asks for it reads whichever name
     * is listed, for instance to log it. SmallRye Config lists names from a cache, which an interceptor does not see.
     */
    public static final String ONLY_LISTED = "raft-config.static-init";

    private static final long serialVersionUID = 1L;
    /** After so many lookups, no further reader is searched for a name that has one. */
    private static final int THOROUGH_LOOKUPS = 10_000;
    /** So many callers identify a reader, because a listing and other lookups may share the methods that wrap the lookup. */
    private static final int CALLERS = 5;
    /** They read for injection points and mappings, which are found in other ways. */
    private static final Pattern FRAMEWORK = Pattern
            .compile("io\\.smallrye\\..*|io\\.quarkus\\.(.*\\.)?runtime\\..*|io\\.quarkiverse\\.raftconfig\\.runtime\\..*");

    /** Dev mode keeps this class, and builds a new configuration for each start. */
    private static volatile EarlyReads latest = new EarlyReads();

    private final transient Map<List<Caller>, EarlyLookups> byCallers = new LinkedHashMap<>();
    /** Gets each new reader. */
    private transient Consumer<EarlyLookups> listener = _ -> {
    };
    private long lookups;

    private record Caller(String className, String method, int line) {
        Caller(StackFrame frame) {
            this(frame.getClassName(), frame.getMethodName(), frame.getLineNumber());
        }

        String place() {
            return className + "#" + method + "()";
        }
    }

    private EarlyReads() {
    }

    /** For a new start of the application. */
    public static EarlyReads renewed() {
        EarlyReads reads = new EarlyReads();
        latest = reads;
        return reads;
    }

    public static EarlyReads ofApplication() {
        return latest;
    }

    @Override
    public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
        if (!name.startsWith("quarkus.") && !name.startsWith("smallrye.")) {
            note(name);
        }
        return context.proceed(name);
    }

    private synchronized void note(String name) {
        if (++lookups > THOROUGH_LOOKUPS && hasReader(name)) {
            return;
        }
        List<Caller> callers = stack().walk(EarlyReads::nearestCallers);
        if (callers.isEmpty()) {
            return;
        }
        EarlyLookups known = byCallers.get(callers);
        if (known != null && (known.areOfListing() || known.include(name))) {
            return;
        }
        if (stack().walk(EarlyReads::isKept)) {
            EarlyLookups reader = known != null ? known : addReader(callers);
            if (name.equals(ONLY_LISTED)) {
                reader.markAsListing();
            } else {
                reader.add(name);
            }
        }
    }

    private boolean hasReader(String name) {
        return !name.equals(ONLY_LISTED) && byCallers.values().stream().anyMatch(it -> it.include(name));
    }

    private EarlyLookups addReader(List<Caller> callers) {
        EarlyLookups reader = new EarlyLookups(callers.getFirst().place());
        byCallers.put(callers, reader);
        listener.accept(reader);
        return reader;
    }

    private static StackWalker stack() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    }

    /** Empty if the framework asks. It reads only the top of the stack, so that a repeated lookup costs little. */
    private static List<Caller> nearestCallers(Stream<StackFrame> stack) {
        var frames = callersIn(stack).filter(it -> !passesOn(it)).iterator();
        List<Caller> callers = new ArrayList<>();
        while (callers.size() < CALLERS && frames.hasNext()) {
            StackFrame frame = frames.next();
            if (callers.isEmpty() && FRAMEWORK.matcher(frame.getClassName()).matches()) {
                break;
            }
            callers.add(new Caller(frame));
        }
        return callers;
    }

    private static Stream<StackFrame> callersIn(Stream<StackFrame> stack) {
        return stack.dropWhile(it -> !Config.class.isAssignableFrom(it.getDeclaringClass())).dropWhile(EarlyReads::passesOn);
    }

    /** A class is initialized only once, whatever has caused that. */
    private static boolean isKept(Stream<StackFrame> stack) {
        return callersIn(stack).takeWhile(it -> !it.getMethodName().equals("<clinit>")).noneMatch(EarlyReads::createsForAWhile);
    }

    /** Only the classes of the JDK have a module. */
    private static boolean passesOn(StackFrame frame) {
        Class<?> type = frame.getDeclaringClass();
        return Config.class.isAssignableFrom(type) || type.getModule().isNamed();
    }

    /** A proxy never uses what its constructor has read, and a live bean is created again when the node runs. */
    private static boolean createsForAWhile(StackFrame frame) {
        return KeptValueTracker.constructsProxy(frame) || frame.getDeclaringClass() == BeanCreation.class;
    }

    /** Hands over the readers so far, and from now on each new one. */
    public synchronized void reportTo(PropertyReaderFinder readers, Schema schema) {
        // Extensions read their settings again when the application starts.
        listener = reader -> readers.addEarlyCall(reader.place(), name -> reader.concern(name) && !schema.isOfPlatform(name));
        List.copyOf(byCallers.values()).forEach(listener);
    }
}
