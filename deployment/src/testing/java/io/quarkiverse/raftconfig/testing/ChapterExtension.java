package io.quarkiverse.raftconfig.testing;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.Method;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.ReflectionSupport;

import io.quarkus.arc.deployment.AdditionalBeanBuildItem;
import io.quarkus.test.QuarkusUnitTest;

/**
 * Runs the tests of a {@link Chapter}. The first chapter starts the application, which stops with the outermost test class.
 * <p>
 * The application has a class loader of its own. So JUnit's call of a method is replaced by a call of the bean.
 */
final class ChapterExtension implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, InvocationInterceptor {
    private static final Namespace NAMESPACE = Namespace.create(ChapterExtension.class);
    private static final String BEAN = "bean";

    /** JUnit closes it together with the context that stores it. */
    @SuppressWarnings("try") // No try statement closes it.
    private record Started(QuarkusUnitTest application, ExtensionContext outermost, ClassLoader loader)
            implements
                AutoCloseable {
        @Override
        public void close() throws Exception {
            application.afterAll(outermost);
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        boolean isNested = context.getRequiredTestClass().isAnnotationPresent(Nested.class);
        Class<?> chapter = isNested ? context.getRequiredTestClass().getSuperclass() : context.getRequiredTestClass();
        ExtensionContext outermost = isNested ? context.getParent().orElseThrow() : context;
        if (outermost.getStore(NAMESPACE).get(Started.class) == null) {
            outermost.getStore(NAMESPACE).put(Started.class, start(chapter, outermost));
        }
        ClassLoader loader = started(context).loader();
        @SuppressWarnings("unchecked") // The class is that of another class loader.
        var start = (Function<Class<?>, Object>) ReflectionSupport.newInstance(loader.loadClass(ChapterStart.class.getName()));
        context.getStore(NAMESPACE).put(BEAN, start.apply(loader.loadClass(chapter.getName())));
    }

    private static Started start(Class<?> first, ExtensionContext outermost) throws Exception {
        Class<? extends SharedApplication> shared = requireNonNull(first.getAnnotation(Chapter.class)).of();
        List<Class<?>> chapters = Stream.of(shared.getDeclaredClasses()).filter(it -> it.isAnnotationPresent(Nested.class))
                .<Class<?>> map(Class::getSuperclass).toList();
        if (!chapters.contains(first)) {
            throw new IllegalStateException(shared.getName() + " has no @Nested class that extends " + first.getName());
        }
        QuarkusUnitTest application = ReflectionSupport.newInstance(shared).application();
        Supplier<JavaArchive> archive = application.getArchiveProducer();
        application.setArchiveProducer(() -> archive.get().addClasses(chapters.toArray(Class<?>[]::new))
                .addClasses(SharedApplication.class, ChapterStart.class));
        application.addBuildChainCustomizer(chain -> chain
                .addBuildStep(build -> chapters.forEach(it -> build.produce(AdditionalBeanBuildItem.unremovableOf(it))))
                .produces(AdditionalBeanBuildItem.class).build());
        SharedLibraries.addTo(application);
        try {
            application.beforeAll(outermost);
        } catch (Exception e) {
            application.afterAll(outermost);
            throw e;
        }
        return new Started(application, outermost, Thread.currentThread().getContextClassLoader());
    }

    private static Started started(ExtensionContext context) {
        return requireNonNull(context.getStore(NAMESPACE).get(Started.class, Started.class));
    }

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        started(context).application().beforeEach(context);
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        started(context).application().afterEach(context);
    }

    @Override
    public void interceptBeforeEachMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call,
            ExtensionContext context) throws Exception {
        callBean(invocation, call, context);
    }

    @Override
    public void interceptTestMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call,
            ExtensionContext context) throws Exception {
        callBean(invocation, call, context);
    }

    @Override
    public void interceptTestTemplateMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call,
            ExtensionContext context) throws Exception {
        callBean(invocation, call, context);
    }

    @Override
    public void interceptAfterEachMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call,
            ExtensionContext context) throws Exception {
        callBean(invocation, call, context);
    }

    /** The types of the parameters must be those of the JDK. */
    private static void callBean(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call,
            ExtensionContext context) throws ReflectiveOperationException {
        invocation.skip();
        Method ofJUnit = call.getExecutable();
        Method ofBean = started(context).loader().loadClass(ofJUnit.getDeclaringClass().getName())
                .getDeclaredMethod(ofJUnit.getName(), ofJUnit.getParameterTypes());
        ReflectionSupport.invokeMethod(ofBean, context.getStore(NAMESPACE).get(BEAN), call.getArguments().toArray());
    }
}
