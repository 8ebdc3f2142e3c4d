package io.quarkiverse.raftconfig.properties.state;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.Expectation;
import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.properties.command.Transaction.Change;
import io.quarkiverse.raftconfig.properties.name.ParsedName;

/**
 * An endpoint that gets the events of one application, or of the whole store. Like a {@link StoredToken}, it is stored under
 * internal names that no client can write. Part of the format.
 *
 * <pre>
 * %webhook+3fa9c1d2e07b55aa.orders          = format " " origin
 * %webhook+3fa9c1d2e07b55aa+secret.orders   = signing key " " URL, encrypted if the store has a key
 * %webhook+3fa9c1d2e07b55aa+progress.orders = cluster " " revision [ " " last result ]
 * </pre>
 *
 * For the whole store, the names end with {@code .*}. The HTTP API has the code that sends the events.
 *
 * @param application null for the whole store
 * @param description has the format and the origin, and says who has added the webhook
 */
public record StoredWebhook(String id, @Nullable String application, Property description, Property secret, Property progress) {

    public static final RecordKind KIND = new WebhookKind();

    private static final String PREFIX = "%webhook+";
    private static final String SECRET = "+secret.";
    private static final String PROGRESS = "+progress.";
    private static final String WHOLE_STORE = "*";
    private static final int ID_END = PREFIX.length() + 16;

    /** @param stored one of the names of a webhook, or a name in a rejected write that begins like one */
    private static String idIn(String stored) {
        return stored.substring(PREFIX.length(), Math.min(ID_END, stored.length()));
    }

    public static String descriptionName(String id, @Nullable String application) {
        return nameOf(id, ".", application);
    }

    public static String secretName(String id, @Nullable String application) {
        return nameOf(id, SECRET, application);
    }

    public static String progressName(String id, @Nullable String application) {
        return nameOf(id, PROGRESS, application);
    }

    private static String nameOf(String id, String part, @Nullable String application) {
        return PREFIX + id + part + Objects.requireNonNullElse(application, WHOLE_STORE);
    }

    /** The webhooks of {@code state}, the oldest first. */
    public static List<StoredWebhook> in(PublishedState state) {
        return ConfigTable.below(PREFIX, state.properties()).values().stream().filter(it -> it.name().startsWith(".", ID_END))
                .sorted(Comparator.comparingLong(Property::revision)).map(it -> of(it, state)).toList();
    }

    /** @throws IllegalArgumentException if a part is missing */
    private static StoredWebhook of(Property description, PublishedState state) {
        String id = idIn(description.name());
        String owner = description.name().substring(ID_END + 1);
        Property secret = state.find(secretName(id, owner));
        Property progress = state.find(progressName(id, owner));
        if (secret == null || progress == null) {
            throw new IllegalArgumentException("not a whole webhook");
        }
        return new StoredWebhook(id, owner.equals(WHOLE_STORE) ? null : owner, description, secret, progress);
    }

    /** The same webhook in a later state; null if it was removed. */
    @Nullable
    StoredWebhook asIn(PublishedState later) {
        return later.find(description.name()) == null ? null : of(description, later);
    }

    static boolean isAnyIn(PublishedState state) {
        String first = state.properties().ceilingKey(PREFIX);
        return first != null && KIND.has(first);
    }

    /** It gets the events of the names that begin with this prefix. */
    public String prefix() {
        return application == null ? "" : ParsedName.withProfile(application, "");
    }

    /** The changes that remove it. They fail if it is no longer stored. */
    public List<Change> removal() {
        return Stream.of(description, secret, progress).map(it -> new Change(it.name(), null, Expectation.present())).toList();
    }

    static final class WebhookKind extends RecordKind {
        private WebhookKind() {
            super(List.of(PREFIX), Owner.APPLICATION, Visibility.HIDDEN, Encryption.OWN_SECRET, OnRollback.KEPT,
                    OnExport.LEFT_OUT, ForFollowers.WITHHELD);
        }

        @Override
        public boolean has(String name) {
            return name.startsWith(PREFIX);
        }

        @Override
        public boolean isOwnSecret(String name) {
            return name.startsWith(SECRET, ID_END);
        }

        @Override
        boolean isProgress(String name) {
            return name.startsWith(PROGRESS, ID_END);
        }

        @Override
        public String describeChange(String name, boolean isRemoved) {
            return "remove the webhook " + idIn(name);
        }

        @Override
        public String describeUnreadable(String name, String why) {
            return "The URL of the webhook " + idIn(name) + " " + why
                    + ". If that key is lost, remove the webhook, and add it again";
        }

        @Override
        public Stream<Change> retirement(String application, PublishedState state) {
            return in(state).stream().filter(it -> application.equals(it.application)).flatMap(it -> it.removal().stream());
        }

        /** A leader that finds an incomplete webhook sends no events. */
        @Override
        void checkBackup(PublishedState state) {
            in(state);
        }
    }
}
