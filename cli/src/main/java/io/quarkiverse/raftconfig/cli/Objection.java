package io.quarkiverse.raftconfig.cli;

import java.util.Locale;

/** A reason for which a store rejects a write, and which {@code --accept} overrides. */
enum Objection {
    UNCHECKED("An application that reads the values is down, or too slow to check them."),
    UNKNOWN("The application does not know a name yet."),
    UNUSED("No running application uses a name, so it may be a typo."),
    UNJUDGED("No request has used the values during their trial."),
    UNREADABLE("A running application lacks the key for a secret. For administrators.");

    private final String meaning;

    Objection(String meaning) {
        this.meaning = meaning;
    }

    /** As the user types it. */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    String meaning() {
        return meaning;
    }
}
