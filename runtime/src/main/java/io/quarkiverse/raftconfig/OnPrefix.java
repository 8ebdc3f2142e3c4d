package io.quarkiverse.raftconfig;

import static java.lang.annotation.ElementType.PARAMETER;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import jakarta.enterprise.util.Nonbinding;
import jakarta.inject.Qualifier;

/**
 * Restricts an observer of {@link ConfigChanged} to revisions that changed a property whose name begins with one of these
 * prefixes. A prefix without a profile means what the application reads, as in its {@link ApplicationView}. One with a profile
 * means the stored names. The event still has all changes of the revision, with their stored names.
 */
@Qualifier
@Documented
@Target(PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface OnPrefix {
    /** The prefixes, including the dot. */
    @Nonbinding
    String[] value();
}
