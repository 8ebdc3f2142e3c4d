package io.quarkiverse.raftconfig.it.twins;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkus.runtime.StartupEvent;
import io.smallrye.config.ConfigMapping;

/** Names with one reader, which are live, and names with a second reader that keeps its value. */
@Singleton
class Readers implements Shapes {

    @Inject
    Door door;

    @Inject
    Excluded excluded;

    @Inject
    Hours hours;

    @Inject
    Matcher matcher;

    @Inject
    Scanner scanner;

    @Inject
    Mail mail;

    @Inject
    Mailer mailer;

    @Inject
    Label label;

    @Inject
    Quota quota;

    @Inject
    Counter counter;

    @Inject
    Archive archive;

    @Inject
    Atlas atlas;

    @Inject
    Maps maps;

    @Inject
    Legend legend;

    @Inject
    Compass compass;

    @Override
    public void behavior(Report report) {
        report.add("door.sign", door::sign);
        report.add("excluded.text", excluded::text);
        report.add("hours.opens", hours::opens);
        report.add("matcher.pattern", matcher::pattern);
        report.add("scan.deep", scanner::scan);
        report.add("mail.host", () -> mail.host() + " and " + mailer.host());
        report.add("label.text", label::text);
        report.add("quota.limit", () -> quota.limit() + " and " + counter.limit());
        report.add("archive.days", quota::days);
        report.add("maps.zoom", maps::zoom);
        report.add("maps.style", maps::style);
        report.add("legend.title", legend::title);
        report.add("compass.north", compass::north);
    }

    @Override
    public void lateBehavior(Report report) {
        report.add("archive.days", () -> quota.days() + " and " + archive.days());
        report.add("archive.folder", archive::folder);
        report.add("maps.zoom", () -> maps.zoom() + " and " + atlas.zoom());
        report.add("maps.style", () -> maps.style() + " and " + atlas.style());
        report.add("legend.title", () -> legend.title() + " and " + atlas.title());
        report.add("compass.north", () -> compass.north() + " and " + atlas.north());
    }

    @Override
    public void state(Report report) {
        report.add("the counter of a bean that stays", counter::next);
    }

    @ApplicationScoped
    static class Door {
        @ConfigProperty(name = "door.sign")
        String sign;

        String sign() {
            return sign;
        }
    }

    /** It could be live, but a setting leaves it out. */
    @ApplicationScoped
    static class Excluded {
        @ConfigProperty(name = "excluded.text")
        String text;

        String text() {
            return text;
        }
    }

    @ConfigMapping(prefix = "hours")
    interface Hours {
        int opens();
    }

    /** Only its constructor knows which values are bad. */
    @ApplicationScoped
    static class Matcher {
        private final Pattern pattern;

        Matcher(@ConfigProperty(name = "matcher.pattern") String pattern) {
            this.pattern = Pattern.compile(pattern);
        }

        String pattern() {
            return pattern.pattern();
        }
    }

    @ConfigMapping(prefix = "scan")
    interface Scan {
        boolean deep();
    }

    /** The start wires what the switch needs, and each scan reads the switch again. */
    @Singleton
    static class Scanner {
        private final Map<Boolean, String> analyzers = new ConcurrentHashMap<>();

        @Inject
        Scan scan;

        void wire(@Observes StartupEvent start) {
            analyzers.put(scan.deep(), scan.deep() ? "deep findings" : "quick findings");
        }

        String scan() {
            return analyzers.getOrDefault(scan.deep(), "no findings");
        }
    }

    @ConfigMapping(prefix = "mail")
    interface Mail {
        String host();
    }

    record Mailer(String host) {
    }

    record Label(String text) {
    }

    /** It has no scope. */
    static class Producers {
        @ConfigProperty(name = "label.text")
        String text;

        @Produces
        @Singleton
        Label label() {
            return new Label(text);
        }

        @Produces
        @Singleton
        static Mailer mailer(Mail mail) {
            return new Mailer(mail.host());
        }
    }

    /** It is live, but shares its names with beans that stay. */
    @ApplicationScoped
    static class Quota {
        @ConfigProperty(name = "quota.limit")
        int limit;

        @ConfigProperty(name = "archive.days")
        int days;

        int limit() {
            return limit;
        }

        int days() {
            return days;
        }
    }

    @ApplicationScoped
    static class Counter {
        private final AtomicInteger count = new AtomicInteger();

        @ConfigProperty(name = "quota.limit")
        int limit;

        int limit() {
            return limit;
        }

        int next() {
            return count.incrementAndGet();
        }
    }

    /** It stays, and is created late. */
    @ApplicationScoped
    static class Archive {
        @ConfigProperty(name = "archive.days")
        int days;

        @ConfigProperty(name = "archive.folder")
        String folder;

        synchronized int days() {
            return days;
        }

        synchronized String folder() {
            return folder;
        }
    }

    @ConfigMapping(prefix = "maps")
    interface Maps {
        int zoom();

        String style();
    }

    @ApplicationScoped
    static class Legend {
        @ConfigProperty(name = "legend.title")
        String title;

        String title() {
            return title;
        }
    }

    @ApplicationScoped
    static class Compass {
        @ConfigProperty(name = "compass.north")
        String north;

        String north() {
            return north;
        }
    }

    /** It stays, and is created late. The build sees only that it copies the zoom. */
    @ApplicationScoped
    static class Atlas {
        private int zoom;
        private String style = "";
        private String title = "";
        private String north = "";

        @Inject
        Legend legend;

        @Inject
        Maps maps;

        @PostConstruct
        void load() {
            zoom = maps.zoom();
            style = Optional.of(maps).map(Maps::style).orElseThrow();
            title = legend.title();
            north = ConfigProvider.getConfig().getValue("compass.north", String.class);
        }

        String style() {
            return style;
        }

        String title() {
            return title;
        }

        String north() {
            return north;
        }

        int zoom() {
            return zoom;
        }
    }
}
