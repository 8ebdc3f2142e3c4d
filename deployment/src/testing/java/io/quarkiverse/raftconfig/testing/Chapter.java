package io.quarkiverse.raftconfig.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests that run in a {@link SharedApplication}. As with {@code QuarkusUnitTest}, the class is a bean of the application.
 * <p>
 * A chapter begins without properties and plans. The history and the beans are as other chapters have left them, in any order.
 * <p>
 * The name of the class ends with {@code Chapter}, so that Surefire does not run it a second time. {@code -Dtest=} and an IDE
 * can run it alone.
 */
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(ChapterExtension.class)
public @interface Chapter {
    /** The class that lists this chapter. */
    Class<? extends SharedApplication> of();
}
