package io.quarkiverse.raftconfig.testing;

import io.quarkus.test.QuarkusUnitTest;

/**
 * A test class that builds and starts one application for several {@link Chapter chapters}, because that takes longer than most
 * tests. It lists each chapter as {@code @Nested class Plans extends PlansApiChapter}, and has no tests of its own.
 */
public interface SharedApplication {
    /** The settings and classes that the chapters need. The chapters and their member classes are added to it. */
    QuarkusUnitTest application();
}
