package io.quarkiverse.raftconfig.properties.secrets;

import java.util.function.BiConsumer;

/** The rules for secrets that all nodes of a cluster share: {@code peer.secret}, {@code secrets.key}, and previous ones. */
public final class SharedSecret {
    private static final int LENGTH_MIN = 32;
    private static final int CHARACTERS_MIN = 10;

    private SharedSecret() {
    }

    /** The secret without white space at its ends: a mounted file often ends with a line break. */
    public static String of(String setting) {
        return setting.strip();
    }

    /**
     * Checks that {@code setting} is hard to guess: others may see a certificate or the id of a key, which is enough to guess.
     *
     * @param problems called with {@code name} and the reason, which does not contain the secret
     * @return as {@link #of}
     */
    public static String checked(String name, String setting, BiConsumer<String, String> problems) {
        String secret = of(setting);
        long characters = secret.codePoints().distinct().count();
        if (secret.length() < LENGTH_MIN || characters < CHARACTERS_MIN) {
            problems.accept(name, "is too easy to guess. It needs at least " + LENGTH_MIN + " characters, " + CHARACTERS_MIN
                    + " of them different, and has " + secret.length() + ", " + characters
                    + " of them different. Create one with: openssl rand -base64 32");
        }
        return secret;
    }
}
