package io.quarkiverse.raftconfig.runtime.live;

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.quarkus.arc.Arc;
import io.quarkus.arc.ClientProxy;
import io.quarkus.arc.InjectableBean;
import io.quarkus.runtime.StartupEvent;

/**
 * Finds out which values the caller of a live bean or mapping can keep. ArC passes neither the called method nor its caller to
 * the scope, but the call stack shows both. The build has found what the callers do with the results.
 */
public final class CallSites {
    /** Without hidden frames, the call of a method reference would count as one by the method that runs it. */
    private static final StackWalker STACK = StackWalker
            .getInstance(Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE, StackWalker.Option.SHOW_HIDDEN_FRAMES));

    /** A call has two frames in the proxy, or three with a bridge method. */
    private static final int FRAMES_MAX = 4;

    private CallSites() {
    }

    /** Identifies the calls of a method of {@code bean} by a method of {@code caller}. */
    public static String key(String caller, String callingMethod, String bean, String calledMethod) {
        return caller + "#" + callingMethod + ">" + bean + "#" + calledMethod;
    }

    /**
     * For the call of {@code used} that this thread is making, the prefixes of the names that the caller can keep. An empty
     * prefix stands for all names that the instance has read.
     *
     * @param narrow as {@link BeanFindings#narrowCalls}
     */
    static List<String> keptPrefixes(BeanCreation used, Map<String, List<String>> narrow) {
        Class<?> bean = used.bean.getBeanClass();
        List<StackFrame> frames = STACK.walk(all -> all.dropWhile(CallSites::isOfScope).limit(FRAMES_MAX).toList());
        int inProxy = (int) frames.stream().takeWhile(it -> ClientProxy.class.isAssignableFrom(it.getDeclaringClass())).count();
        StackFrame caller = frames.get(Math.min(inProxy, frames.size() - 1));
        if (inProxy == 0) {
            return isObserverOfStart(caller.getDeclaringClass()) ? List.of() : List.of("");
        }
        String method = frames.get(inProxy - 1).getMethodName();
        if (method.equals("arc_contextualInstance") && InjectableBean.class.isAssignableFrom(caller.getDeclaringClass())) {
            // ArC is about to call a producer. The build makes a bean live only if its producers read no field.
            return List.of();
        }
        return narrow.getOrDefault(key(caller.getClassName(), caller.getMethodName(), bean.getName(), method),
                List.of(used.prefixes.getOrDefault(method, "")));
    }

    /** Between the caller or its proxy and this class, only ArC and the scope are at work. */
    private static boolean isOfScope(StackFrame frame) {
        String inPackage = frame.getDeclaringClass().getPackageName();
        return inPackage.equals(CallSites.class.getPackageName()) || inPackage.startsWith(Arc.class.getPackageName());
    }

    /** The build makes a bean live only if its observers of the start just log. */
    private static boolean isObserverOfStart(Class<?> caller) {
        return Arc.container().resolveObserverMethods(StartupEvent.class).stream()
                .anyMatch(it -> it.getClass() == caller && it.getObservedType() == StartupEvent.class);
    }
}
