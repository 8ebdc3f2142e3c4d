package io.quarkiverse.raftconfig.it.twins;

import java.util.List;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;

import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Beans that never change themselves, but that other code changes. */
@Singleton
class Outsiders implements Shapes {
    @Inject
    Bouncer bouncer;
    @Inject
    Valve valve;

    @Override
    public void behavior(Report report) {
        report.add("bouncer.text", bouncer::text);
        report.add("valve.label", valve::label);
    }

    @Override
    public void state(Report report) {
        report.add("banned guests", () -> {
            bouncer.banned().add("guest " + bouncer.banned().size());
            return bouncer.banned();
        });
        report.add("turns of the valve", () -> {
            // As a library that finds beans and their setters by name.
            Class<?> type = Class.forName(Outsiders.class.getName() + "$Valve");
            type.getMethod("setTurns", int.class).invoke(CDI.current().select(type).get(), valve.turns() + 1);
            return valve.turns();
        });
    }

    @ApplicationScoped
    static class Bouncer {
        @ConfigProperty(name = "bouncer.text", defaultValue = "main")
        String text;
        @ConfigProperty(name = "bouncer.banned", defaultValue = "nobody")
        List<String> banned;

        String text() {
            return text;
        }

        List<String> banned() {
            return banned;
        }
    }

    @ApplicationScoped
    public static class Valve {
        private int turns;

        @ConfigProperty(name = "valve.label", defaultValue = "main")
        String label;

        public void setTurns(int turns) {
            this.turns = turns;
        }

        int turns() {
            return turns;
        }

        String label() {
            return label;
        }
    }
}
