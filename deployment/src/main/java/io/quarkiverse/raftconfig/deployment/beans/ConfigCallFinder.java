package io.quarkiverse.raftconfig.deployment.beans;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

import io.quarkus.arc.processor.BeanInfo;
import io.quarkus.arc.processor.BuiltinScope;
import io.quarkus.arc.processor.DotNames;
import io.quarkus.deployment.util.IoUtil;

/**
 * Finds calls of the configuration that SmallRye Config answers from a cache, so that no config source or interceptor sees them
 * at run time. This follows the calls through the application's classes.
 */
public final class ConfigCallFinder {
    private static final Set<String> CONFIGS = Set.of("org/eclipse/microprofile/config/Config", "io/smallrye/config/Config",
            "io/smallrye/config/SmallRyeConfig");
    private static final Set<String> LISTINGS = Set.of("getPropertyNames", "getMapKeys", "getMapIndexedKeys",
            "getIndexedProperties", "getIndexedPropertiesIndexes");
    /** The start of each method that reads a map, and so lists the names below a prefix. */
    private static final Pattern MAP_LOOKUP = Pattern
            .compile("get(Optional)?Values\\(Ljava/lang/String;(L[\\w/]+/(Class|Converter);){2}");
    /** The provider of flags and the ready-made store list names only to find those that are declared. */
    private static final Pattern OWN_CLASS = Pattern.compile("io\\.quarkiverse\\.raftconfig\\.(openfeature|server)\\..*");

    /** The owner of the texts in the code. No class has this name. */
    private static final String TEXT = "\"";

    private final IndexView index;
    /** By the internal name of a class, what each of its methods calls. A class literal or a text counts as a call. */
    private final Map<String, Map<Method, List<Method>>> calls = new HashMap<>();

    /** Whether a lambda or a method reference counts as called where it is created. */
    private final boolean callsLambdas;

    private record Method(String owner, String name, String descriptor) {
        static Method of(MethodInfo method) {
            return new Method(method.declaringClass().name().toString('/'), method.name(), method.descriptor());
        }

        static Method ofLiteral(Type type) {
            return new Method(type.getInternalName(), "class", "");
        }

        static Method ofText(String text) {
            return new Method(TEXT, text, "");
        }
    }

    public ConfigCallFinder(IndexView index) {
        this(index, true);
    }

    private ConfigCallFinder(IndexView index, boolean callsLambdas) {
        this.index = index;
        this.callsLambdas = callsLambdas;
    }

    /** For the calls that happen before a method returns. A lambda may run at any time later. */
    static ConfigCallFinder withoutLambdas(IndexView index) {
        return new ConfigCallFinder(index, false);
    }

    /** The methods of the application that {@code callers} reach, also through the objects that they create. */
    Stream<MethodFlow> reachedCode(Stream<MethodInfo> callers, ApplicationCode code) {
        return codeOf(callers, it -> Stream.concat(calledBy(it), callbacks(it)), code);
    }

    /**
     * The methods of the application that {@code callers} call.
     *
     * @param opaque the classes whose methods are left out, and not followed
     */
    Stream<MethodFlow> calledCode(Stream<MethodInfo> callers, Set<String> opaque, ApplicationCode code) {
        return codeOf(callers, method -> calledBy(method).filter(it -> !opaque.contains(it.owner.replace('/', '.'))), code);
    }

    /** A call of a library is not followed: {@code Object.hashCode} would lead to each class of the index. */
    private static Stream<MethodFlow> codeOf(Stream<MethodInfo> callers, Function<Method, Stream<Method>> next,
            ApplicationCode code) {
        return MethodFlow.closure(callers.map(Method::of), it -> code.type(it.owner) == null ? Stream.empty() : next.apply(it))
                .stream().flatMap(it -> code.method(it.owner, it.name, it.descriptor).stream());
    }

    /** Whether the creation of {@code bean} lists the names of the configuration. */
    boolean listsNames(BeanInfo bean) {
        return reaches(createdWith(bean).flatMap(this::creation).map(Method::of), LISTINGS);
    }

    /** The indexed classes that list the names of the configuration, except those of the platform and of this extension. */
    public List<String> classesThatListNames() {
        return CONFIGS.stream().flatMap(config -> index.getKnownUsers(config.replace('/', '.')).stream())
                .filter(type -> !ReloadableClassCheck.isLibrary(type) && !OWN_CLASS.matcher(type.name().toString()).matches())
                .filter(type -> calls.computeIfAbsent(type.name().toString('/'), this::read).values().stream()
                        .flatMap(List::stream).anyMatch(ConfigCallFinder::isListing))
                .map(type -> type.name().toString()).distinct().toList();
    }

    /** The classes of the application that call the configuration. */
    static Stream<String> usersOfConfig(ApplicationCode code) {
        return CONFIGS.stream().flatMap(config -> code.index.getKnownUsers(config.replace('/', '.')).stream())
                .map(it -> it.name().toString('/')).filter(it -> code.type(it) != null);
    }

    /** Whether it is a method of the configuration that takes the name of a property, and not the prefix of a map. */
    static boolean readsOneName(String owner, String name, String descriptor) {
        return CONFIGS.contains(owner) && descriptor.startsWith("(Ljava/lang/String;")
                && !isListing(new Method(owner, name, descriptor));
    }

    private static boolean isListing(Method method) {
        return CONFIGS.contains(method.owner)
                && (LISTINGS.contains(method.name) || MAP_LOOKUP.matcher(method.name + method.descriptor).lookingAt());
    }

    /** Whether a method has the class literal of {@code mapping}, and gets the instance of the start from the configuration. */
    public boolean looksUp(Class<?> mapping) {
        Method literal = Method.ofLiteral(Type.getType(mapping));
        return reaches(index.getKnownUsers(mapping).stream()
                .flatMap(user -> calls.computeIfAbsent(user.name().toString('/'), this::read).entrySet().stream())
                .filter(it -> it.getValue().contains(literal)).map(Map.Entry::getKey), Set.of("getConfigMapping"));
    }

    /**
     * What some code can read from the configuration.
     *
     * @param methods that it calls, as {@code org.acme.Login#group()}
     * @param texts its constants if it calls the configuration, because each may be a name; otherwise empty
     */
    public record Reach(Set<String> methods, Set<String> texts) {
    }

    public Reach reachOf(Stream<MethodInfo> code) {
        Set<Method> called = MethodFlow.closure(code.map(Method::of),
                method -> Stream.concat(calledBy(method), callbacks(method)));
        boolean readsByName = called.stream().anyMatch(method -> CONFIGS.contains(method.owner));
        return new Reach(
                called.stream().map(method -> method.owner.replace('/', '.') + "#" + method.name + "()")
                        .collect(Collectors.toSet()),
                called.stream().filter(method -> readsByName && method.owner.equals(TEXT)).map(Method::name)
                        .collect(Collectors.toSet()));
    }

    /** @param names of methods of the configuration */
    private boolean reaches(Stream<Method> callers, Set<String> names) {
        return MethodFlow.closure(callers, this::calledBy).stream()
                .anyMatch(method -> CONFIGS.contains(method.owner) && names.contains(method.name));
    }

    /** A library may call any method of an object that the application creates, such as an anonymous supplier. */
    private Stream<Method> callbacks(Method method) {
        ClassInfo type = method.name.equals("<init>") ? index.getClassByName(method.owner.replace('/', '.')) : null;
        return type == null || ReloadableClassCheck.isLibrary(type) ? Stream.empty() : type.methods().stream().map(Method::of);
    }

    /** The methods that ArC calls to create the bean. */
    Stream<MethodInfo> creation(BeanInfo bean) {
        AnnotationTarget target = bean.getTarget().orElse(null);
        return target instanceof ClassInfo type
                ? JandexTypes.withSuperclasses(type, index).flatMap(it -> it.methods().stream())
                        .filter(it -> it.isConstructor() || it.hasDeclaredAnnotation(DotNames.POST_CONSTRUCT)
                                || it.hasDeclaredAnnotation(DotNames.INJECT))
                : target instanceof MethodInfo producer ? Stream.of(producer) : Stream.empty();
    }

    /** The bean, and the {@code @Dependent} beans that are created for it. */
    static Stream<BeanInfo> createdWith(BeanInfo bean) {
        return createdWith(bean, new HashSet<>());
    }

    private static Stream<BeanInfo> createdWith(BeanInfo bean, Set<BeanInfo> seen) {
        if (!seen.add(bean)) {
            return Stream.empty();
        }
        Stream<BeanInfo> others = Stream.concat(Stream.ofNullable(bean.getDeclaringBean()),
                bean.getAllInjectionPoints().stream().filter(it -> !it.isDelegate())
                        .flatMap(it -> Stream.ofNullable(it.getResolvedBean())));
        return Stream.concat(Stream.of(bean),
                others.filter(it -> BuiltinScope.DEPENDENT.is(it.getScope())).flatMap(it -> createdWith(it, seen)));
    }

    /** A class may have inherited the method, and any class may implement one that is abstract. */
    private Stream<Method> calledBy(Method method) {
        ClassInfo type = index.getClassByName(DotName.createSimple(method.owner.replace('/', '.')));
        if (type == null || ReloadableClassCheck.isLibrary(type)) {
            return Stream.empty();
        }
        List<Method> called = calls.computeIfAbsent(method.owner, this::read).get(method);
        Stream<DotName> owners = called == null
                ? Stream.concat(Stream.ofNullable(type.superName()), type.interfaceNames().stream())
                : !called.isEmpty() || method.name.equals("<init>") ? Stream.empty()
                        : (type.isInterface() ? index.getAllKnownImplementations(type.name())
                                : index.getAllKnownSubclasses(type.name())).stream().map(ClassInfo::name);
        return Stream.concat(Stream.ofNullable(called).flatMap(List::stream),
                owners.map(it -> new Method(it.toString('/'), method.name, method.descriptor)));
    }

    private Map<Method, List<Method>> read(String owner) {
        byte[] bytes;
        try {
            bytes = IoUtil.readClassAsBytes(Thread.currentThread().getContextClassLoader(), owner.replace('/', '.'));
        } catch (IOException e) {
            throw new UncheckedIOException("reading the class " + owner, e);
        }
        Map<Method, List<Method>> methods = new HashMap<>();
        if (bytes != null) {
            new ClassReader(bytes).accept(new ClassVisitor(Opcodes.ASM9) {
                @Override
                public MethodVisitor visitMethod(int access, String name, String descriptor, String signature,
                        String[] throwing) {
                    return new Collector(methods.computeIfAbsent(new Method(owner, name, descriptor), it -> new ArrayList<>()));
                }
            }, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        }
        return methods;
    }

    /** Collects what one method calls. */
    private final class Collector extends MethodVisitor {
        private final List<Method> called;

        Collector(List<Method> called) {
            super(Opcodes.ASM9);
            this.called = called;
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            called.add(new Method(owner, name, descriptor));
        }

        @Override
        public void visitLdcInsn(Object constant) {
            if (constant instanceof Type type && type.getSort() == Type.OBJECT) {
                called.add(Method.ofLiteral(type));
            } else if (constant instanceof String text) {
                called.add(Method.ofText(text));
            }
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            for (Object argument : arguments) {
                if (callsLambdas && argument instanceof Handle target) {
                    called.add(new Method(target.getOwner(), target.getName(), target.getDesc()));
                }
            }
        }
    }
}
