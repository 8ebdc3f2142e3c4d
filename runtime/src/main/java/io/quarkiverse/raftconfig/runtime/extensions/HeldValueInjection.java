package io.quarkiverse.raftconfig.runtime.extensions;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.ParameterizedType;
import java.util.List;
import java.util.function.Supplier;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.inject.Provider;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;

import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.ConfigValue;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.compat.QuarkusCompat;
import io.quarkiverse.raftconfig.runtime.live.ConfigScopeContext;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkus.arc.BeanCreator;
import io.quarkus.arc.SyntheticCreationalContext;
import io.quarkus.arc.WithCaching;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.inject.ConfigProducerUtil;

/**
 * Injects the held value into a plain {@code @ConfigProperty}, with {@code live=safe}. Otherwise a bean that is first called
 * after a change would have the new value, while the other beans keep the old one.
 */
public final class HeldValueInjection {
    private HeldValueInjection() {
    }

    /** The build adds it to the producers of SmallRye Config. */
    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface OfHeldValues {
    }

    @OfHeldValues
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_AFTER)
    public static class OfProducers {
        /** Dev mode has this interceptor with any settings. */
        private final boolean isNeeded;

        OfProducers() {
            RaftConfigBuildTimeConfig settings = ConfigProvider.getConfig().unwrap(SmallRyeConfig.class)
                    .getConfigMapping(RaftConfigBuildTimeConfig.class);
            isNeeded = settings.enabled() && settings.holdsNames();
        }

        @AroundInvoke
        @Nullable
        Object inject(InvocationContext producer) throws Exception {
            InjectionPoint point = (InjectionPoint) producer.getParameters()[0];
            SmallRyeConfig held = isNeeded ? heldConfig(point) : null;
            if (held == null) {
                return producer.proceed();
            }
            return ConfigValue.class.isAssignableFrom(producer.getMethod().getReturnType())
                    ? withDefault(held.getConfigValue(((ConfigValue) producer.proceed()).getName()), point)
                    : ConfigProducerUtil.getValue(point, held);
        }

        /** SmallRye Config has no public method that injects a {@link ConfigValue}. */
        private static ConfigValue withDefault(io.smallrye.config.ConfigValue value, InjectionPoint point) {
            String byDefault = point.getAnnotated().getAnnotation(ConfigProperty.class).defaultValue();
            return value.getRawValue() != null || byDefault.equals(ConfigProperty.UNCONFIGURED_VALUE) ? value
                    : value.withValue(byDefault);
        }
    }

    /** An alternative to the bean that Quarkus has for each type without such a producer. It has the same parameter. */
    public static final class OfOtherTypes implements BeanCreator<Object> {
        @Override
        public @Nullable Object create(SyntheticCreationalContext<Object> context) {
            InjectionPoint point = context.getInjectedReference(InjectionPoint.class);
            SmallRyeConfig held = heldConfig(point);
            return held == null ? QuarkusCompat.CURRENT.propertyCreator().create(context)
                    : ConfigProducerUtil.getValue(point, held);
        }
    }

    /** Null if {@code point} gets the same value from the application's configuration. */
    private static @Nullable SmallRyeConfig heldConfig(InjectionPoint point) {
        return point.getMember() == null || asksForNewValues(point) ? null
                : ConfigScopeContext.ofApplication().heldConfig(point.getMember());
    }

    private static boolean asksForNewValues(InjectionPoint point) {
        Annotated annotated = point.getAnnotated();
        Bean<?> bean = point.getBean();
        return annotated == null || (bean != null && bean.getScope() == RequestScoped.class)
                || (annotated.getBaseType() instanceof ParameterizedType type && (type.getRawType() == Supplier.class
                        || (List.of(Provider.class, Instance.class).contains(type.getRawType())
                                && !annotated.isAnnotationPresent(WithCaching.class))));
    }
}
