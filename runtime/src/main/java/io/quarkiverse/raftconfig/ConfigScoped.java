package io.quarkiverse.raftconfig;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import jakarta.enterprise.context.NormalScope;

/**
 * Like {@code @ApplicationScoped}, but the bean is reloaded (replaced with a new instance) when a property that it read during
 * its creation changes.
 *
 * <pre>
 * &#64;ConfigScoped
 * public class Prices {
 *     &#64;ConfigProperty(name = "shop.discount-percent")
 *     int discountPercent;
 * }
 * </pre>
 *
 * The first instance is created when the application starts. Later ones are created in the background, and callers use the
 * old instance until the new one is complete. If the creation fails, the old instance stays. So two instances can exist at the
 * same time, and a new one does not have the state of the old one.
 */
@Documented
@Inherited
@NormalScope
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
public @interface ConfigScoped {
}
