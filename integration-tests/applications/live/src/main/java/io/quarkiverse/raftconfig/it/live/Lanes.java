package io.quarkiverse.raftconfig.it.live;

import java.util.regex.Pattern;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkus.arc.Unremovable;

/** Ten live beans that read one property, for {@code RehearsalBenchmark}. */
public final class Lanes {

    private Lanes() {
    }

    public abstract static class Lane {
        @ConfigProperty(name = "lanes.pattern", defaultValue = "[a-z]+")
        String text;

        @ConfigProperty(name = "lanes.length", defaultValue = "20")
        int length;

        private Pattern pattern = Pattern.compile("");

        @PostConstruct
        void prepare() {
            pattern = Pattern.compile(text);
        }

        public boolean accepts(String article) {
            return article.length() <= length && pattern.matcher(article).matches();
        }
    }

    @ApplicationScoped
    @Unremovable
    public static class Lane1 extends Lane {
    }

    @ApplicationScoped
    @Unremovable
    public static class Lane2 extends Lane {
    }

    @ApplicationScoped
    @Unremovable
    public static class Lane3 extends Lane {
    }

    @ApplicationScoped
    @Unremovable
    public static class Lane4 extends Lane {
    }

    @ApplicationScoped
    @Unremovable
    public static class Lane5 extends Lane {
    }

    @ApplicationScoped
    @Unremovable
    public static class Lane6 extends Lane {
    }

    @ApplicationScoped
    @Unremovable
    public static class Lane7 extends Lane {
    }

    @ApplicationScoped
    @Unremovable
    public static class Lane8 extends Lane {
    }

    @ApplicationScoped
    @Unremovable
    public static class Lane9 extends Lane {
    }

    @ApplicationScoped
    @Unremovable
    public static class Lane10 extends Lane {
    }
}
