package io.quarkiverse.raftconfig.live;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Objects;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.inject.Qualifier;

import org.eclipse.microprofile.config.ConfigProvider;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkus.arc.Arc;
import io.quarkus.arc.BeanCreator;
import io.quarkus.arc.ClientProxy;
import io.quarkus.arc.SyntheticCreationalContext;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.SmallRyeConfig;

/** A mapping that follows is a {@link ConfigScoped} bean. So ArC generates its proxy, and it changes with the other beans. */
public final class LiveMappings {
    /** The parameters of the two synthetic beans. */
    public static final String TYPE = "type";
    public static final String PREFIX = "prefix";
    /** Whether the mapping also follows in beans of other scopes. */
    public static final String EVERYWHERE = "everywhere";

    private LiveMappings() {
    }

    /** The qualifier of that bean. */
    @Qualifier
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Newest {
    }

    private static final class NewestLiteral extends AnnotationLiteral<Newest> implements Newest {
    }

    /** Creates an instance of that bean. */
    public static final class Current implements BeanCreator<Object> {
        @Override
        public Object create(SyntheticCreationalContext<Object> context) {
            RunningConfig config = ConfigContext.ofApplication().config();
            return config == null ? fromStartup(type(context), prefix(context))
                    : config.values().mapped(type(context), prefix(context));
        }
    }

    /** An alternative to Quarkus' own bean of the mapping. It decides for each injection point what that gets. */
    public static final class ForInjection implements BeanCreator<Object> {
        @Override
        public Object create(SyntheticCreationalContext<Object> context) {
            Class<?> type = type(context);
            InjectionPoint point = context.getInjectedReference(InjectionPoint.class);
            Annotated annotated = point.getAnnotated();
            ConfigMapping other = annotated == null ? null : annotated.getAnnotation(ConfigMapping.class);
            if (other != null && !other.prefix().isEmpty() && !other.prefix().equals(prefix(context))) {
                return fromStartup(type, other.prefix());
            }
            Bean<?> into = point.getBean();
            Class<?> scope = into == null || ConfigContext.ofApplication().staying().has(into) ? null : into.getScope();
            boolean everywhere = Boolean.TRUE.equals(context.getParams().get(EVERYWHERE));
            Object proxy = Arc.container().select(type, new NewestLiteral()).get();
            if (ConfigContext.ofApplication().creation() != null
                    && (scope == ConfigScoped.class || (scope == Dependent.class && !everywhere))) {
                // The instance of this round, which never changes. The bean is created anew with the next one.
                return ClientProxy.unwrap(proxy);
            }
            return everywhere || scope == ConfigScoped.class ? proxy : fromStartup(type, prefix(context));
        }
    }

    private static Class<?> type(SyntheticCreationalContext<Object> context) {
        return (Class<?>) Objects.requireNonNull(context.getParams().get(TYPE));
    }

    private static String prefix(SyntheticCreationalContext<Object> context) {
        return (String) Objects.requireNonNull(context.getParams().get(PREFIX));
    }

    private static Object fromStartup(Class<?> type, String prefix) {
        return ConfigProvider.getConfig().unwrap(SmallRyeConfig.class).getConfigMapping(type, prefix);
    }
}
