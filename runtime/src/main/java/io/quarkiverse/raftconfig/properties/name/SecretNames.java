package io.quarkiverse.raftconfig.properties.name;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Recognizes the names of secrets by their words, whatever separates them: {@code api-key}, {@code api_key}, {@code apiKey} and
 * {@code OPENAI_API_KEY} are the same. What only describes a secret, such as its length, is not one. Nor is a setting of
 * Quarkus that has such a word only in the name of its group, its client or its cache.
 * <p>
 * An import asks for thousands of names. So this reads a name once, and needs no regular expressions, which try each of their
 * alternatives at each character.
 */
public final class SecretNames {
    /** Each secret has one of these. Most names have none, and need no closer look. */
    private static final List<String> HINTS = List.of("pass", "pwd", "secret", "token", "credential", "private", "key", "jaas");
    /** Inside of a word too, such as {@code dbpassword}. */
    private static final List<String> STEMS = List.of("passw", "passphrase", "secret", "credential", "private", "apikey",
            "accesskey", "encryptionkey", "jaas");
    private static final Set<String> PASS = Set.of("pass", "dbpass", "userpass");
    /** The ends of the words before {@code key}. */
    private static final List<String> KEYS = List.of("api", "access", "account", "encryption", "license", "master", "shared",
            "signing", "storage");
    /** The words after {@code token} that give it another meaning. */
    private static final Set<String> OF_TOKEN = Set.of("bucket", "buckets", "uri", "url", "endpoint", "issuer", "type");
    /** The words between {@code max} and {@code tokens}, which count something. */
    private static final Set<String> TOKENS = Set.of("completion", "input", "new", "output");
    /** The last word of a switch, a number or a duration. */
    private static final Set<String> DESCRIPTIONS = Set.of("enabled", "disabled", "required", "optional", "millis", "seconds",
            "minutes", "hours", "days", "timeout", "ttl", "interval", "duration", "lifetime", "lifespan", "validity", "expiry",
            "expiration", "skew", "count", "size", "length", "limit", "capacity", "rate", "strength", "iterations", "attempts",
            "retries");

    /** The last segments that say what the value is, unless they are in a secret. */
    private static final Set<String> ATTRIBUTES = Set.of("algorithm", "audience", "endpoint", "format", "host", "hostname",
            "issuer", "mode", "name", "port", "provider", "realm", "scope", "scopes", "type", "uri", "url", "version");

    /** The last words of secrets that have none of the usual words. Elsewhere in a name they mean something else. */
    private static final Set<String> LAST_WORDS = Set.of("psk", "pepper", "salt", "bearer", "authorization", "dsn", "mnemonic");
    /** The words that make a name secret if they precede its last word {@code key}, as in {@code hmac-key}. */
    private static final Set<String> LAST_KEYS = Set.of("aes", "app", "auth", "client", "consumer", "crypto", "decryption",
            "deploy", "hmac", "jwt", "keystore", "sign", "signature", "ssh", "subscription", "webhook");
    /** Endings of several words that make a name secret. */
    private static final List<List<String>> ENDINGS = Stream.of("auth user info", "auth userinfo", "basic auth", "psk value")
            .map(SecretNames::words).toList();
    /** These say where credentials come from. */
    private static final List<List<String>> PROVIDERS = Stream
            .of("credentials provider", "credentials provider name", "credentials provider class", "credentials source")
            .map(SecretNames::words).toList();

    /** The first words of the switches of Quarkus, as in {@code verify-access-token}. */
    private static final Set<String> VERBS = Set.of("allow", "cache", "decrypt", "include", "require", "split", "use",
            "validate", "verify");
    /** The last words that say nothing by themselves, as in {@code credentials.jwt.key}. */
    private static final Set<String> VALUES = Set.of("value", "key", "keys", "id", "base64", "config", "content", "data",
            "json", "pem", "string", "text");
    /** The segments of Quarkus after which users choose the name. */
    private static final List<String> MAPS = List.of("claims", "config", "configuration", "env", "headers", "keys", "params",
            "passwords", "placeholders", "properties", "secrets", "tokens", "users", "vars");

    /** The name of a cookie follows, and its {@code value} is an enum. */
    private static final String SAME_SITE = "quarkus.http.same-site-cookie.";

    private SecretNames() {
    }

    static boolean include(String name) {
        String plain = ParsedName.of(name).unquoted();
        if (!haveSecretWord(name)) {
            return endsLikeSecret(words(withoutIndex(plain)));
        }
        return !endsWithOne(PROVIDERS, words(plain)) && !isPlainSetting(name);
    }

    /** Whether the last word of {@code name} is that of a switch, a number or a duration. */
    public static boolean describesSecret(String name) {
        List<String> words = words(name);
        return !words.isEmpty() && DESCRIPTIONS.contains(words.getLast());
    }

    private static boolean endsLikeSecret(List<String> words) {
        int last = words.size() - 1;
        return last >= 0 && (LAST_WORDS.contains(words.get(last)) || endsWithOne(ENDINGS, words)
                || (last > 0 && words.get(last).equals("key") && LAST_KEYS.contains(words.get(last - 1))));
    }

    private static boolean endsWithOne(List<List<String>> endings, List<String> words) {
        for (List<String> ending : endings) {
            int start = words.size() - ending.size();
            if (start >= 0 && words.get(start).equals(ending.getFirst()) && words.subList(start, words.size()).equals(ending)) {
                return true;
            }
        }
        return false;
    }

    private static String withoutIndex(String name) {
        int bracket = name.lastIndexOf('[');
        return bracket > 0 && name.endsWith("]") && Character.isDigit(name.charAt(bracket + 1)) ? name.substring(0, bracket)
                : name;
    }

    /**
     * In a setting of Quarkus, the last segment says what the value is. Those before it name a group, a client or a cache. The
     * members don't have the types of other applications, so the name must be enough.
     */
    private static boolean isPlainSetting(String name) {
        String plain = withoutIndex(ParsedName.of(name).unquoted());
        if (!plain.startsWith("quarkus.")) {
            return false;
        }
        int dot = plain.lastIndexOf('.');
        String setting = plain.substring(dot + 1);
        List<String> group = words(plain.substring(0, dot));
        List<String> words = words(setting);
        if ((StorableSettings.haveFormOf(name) && !plain.contains(".headers.")) || plain.startsWith(SAME_SITE)) {
            return true;
        } else if (words.isEmpty() || !setting.equals(String.join("-", words)) || MAPS.contains(group.getLast())) {
            return false;
        }
        // A token or credentials may only be what the setting is about, as in token-cache-time-to-live.
        if (haveSecretWord(setting.replace("token", "").replace("credential", "")) || isEntryOfSecret(group, words)) {
            return false;
        }
        String last = words.getLast();
        return VERBS.contains(words.getFirst()) || words.contains("allow")
                || (!VALUES.contains(last) && !isSecret("", last) && !endsLikeSecret(words));
    }

    /** True for {@code password.prod}, but not for {@code client-secret.method} or {@code token.age}. */
    private static boolean isEntryOfSecret(List<String> group, List<String> setting) {
        int last = group.size() - 1;
        return setting.size() == 1 && !ATTRIBUTES.contains(setting.getFirst()) && !setting.getFirst().equals("method")
                && last > 0
                && !hasToken(group.get(last)) && isSecret(group.get(last - 1), group.get(last));
    }

    /** Whether the words in any segment of {@code name} are those of a secret. Some stored data was encrypted by this rule. */
    static boolean haveSecretWord(String name) {
        String plain = ParsedName.of(name).unquoted();
        if (!hasOne(HINTS, plain.toLowerCase(Locale.ROOT))) {
            return false;
        }
        List<String> words = words(plain);
        if (words.isEmpty() || DESCRIPTIONS.contains(words.getLast()) || isAttribute(plain)) {
            return false;
        }
        String before = "";
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            int others = wordsOfOtherMeaning(words, i);
            if (others > 0) {
                i += others - 1;
                before = "";
            } else if (isSecret(before, word)) {
                return true;
            } else {
                before = word;
            }
        }
        return false;
    }

    /** True for {@code token-service.type}, which is the type of a service, but not for {@code tokens.type}. */
    private static boolean isAttribute(String name) {
        int dot = name.lastIndexOf('.');
        return ATTRIBUTES.contains(name.substring(dot + 1).toLowerCase(Locale.ROOT))
                && Stream.of(name.substring(0, Math.max(0, dot)).split("\\.")).map(SecretNames::words).noneMatch(
                        it -> !it.isEmpty() && isSecret(it.size() < 2 ? "" : it.get(it.size() - 2), it.getLast()));
    }

    private static boolean isSecret(String before, String word) {
        boolean isKey = word.equals("key") || word.equals("keys");
        return PASS.contains(word) || word.endsWith("pwd") || (isKey && KEYS.stream().anyMatch(before::endsWith))
                || (hasOne(HINTS, word) && (hasOne(STEMS, word) || hasToken(word)));
    }

    private static boolean hasOne(List<String> parts, String text) {
        for (String part : parts) {
            if (text.contains(part)) {
                return true;
            }
        }
        return false;
    }

    /** A tokenizer has none. */
    private static boolean hasToken(String word) {
        return word.replace("tokeniz", " ").replace("tokenis", " ").contains("token");
    }

    /** How many words from {@code at} on sound like a secret, but are something else; 0 for none. */
    private static int wordsOfOtherMeaning(List<String> words, int at) {
        String second = at + 1 < words.size() ? words.get(at + 1) : "";
        String third = at + 2 < words.size() ? words.get(at + 2) : "";
        return switch (words.get(at)) {
            case "token" -> OF_TOKEN.contains(second) ? 2 : 0;
            case "pass" -> second.equals("through") ? 2 : 0;
            case "max" -> second.equals("tokens") ? 2 : TOKENS.contains(second) && third.equals("tokens") ? 3 : 0;
            default -> 0;
        };
    }

    /** In lower case. A word ends before a character that is no letter or digit, and before the capital of the next one. */
    private static List<String> words(String name) {
        List<String> words = new ArrayList<>();
        int start = 0;
        for (int i = 0; i <= name.length(); i++) {
            boolean isEnd = i == name.length() || !isOfWord(name.charAt(i));
            if (isEnd || (i > start && isCapital(name.charAt(i)) && !isCapital(name.charAt(i - 1)))) {
                if (i > start) {
                    words.add(name.substring(start, i).toLowerCase(Locale.ROOT));
                }
                start = isEnd ? i + 1 : i;
            }
        }
        return words;
    }

    private static boolean isOfWord(char c) {
        return isCapital(c) || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
    }

    private static boolean isCapital(char c) {
        return c >= 'A' && c <= 'Z';
    }
}
