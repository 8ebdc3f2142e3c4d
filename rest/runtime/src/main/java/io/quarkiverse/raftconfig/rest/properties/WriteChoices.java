package io.quarkiverse.raftconfig.rest.properties;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import io.quarkiverse.raftconfig.rest.http.ApiCall;
import io.quarkiverse.raftconfig.rest.properties.WriteRoute.Capability;
import io.quarkiverse.raftconfig.writes.model.Write;
import io.quarkiverse.raftconfig.writes.model.WritePolicy;
import io.quarkiverse.raftconfig.writes.model.WriteRule;
import io.quarkiverse.raftconfig.writes.model.WriteRule.Choice;

/**
 * What the parameters of a request say about how its write is checked and stored.
 *
 * @param ofRules for the rules that offer a choice, such as {@code unchecked=accept}
 */
record WriteChoices(Set<Write.Option> options, Map<WriteRule, Choice> ofRules) {

    static WriteChoices of(ApiCall call, WriteRoute route, boolean isDryRun) {
        return new WriteChoices(options(call, route, isDryRun), ofRules(call, route.policy()));
    }

    private static Set<Write.Option> options(ApiCall call, WriteRoute route, boolean isDryRun) {
        Set<Write.Option> options = isDryRun ? EnumSet.of(Write.Option.DRY_RUN) : EnumSet.noneOf(Write.Option.class);
        if (route.has(Capability.APPROVAL) && call.oneOf("approval", "none") != null) {
            options.add(Write.Option.WITHOUT_APPROVAL);
        }
        if (route.has(Capability.TRIAL) && "none".equals(call.get("trial"))) {
            options.add(Write.Option.WITHOUT_TRIAL);
        }
        String secret = route.has(Capability.SECRET) ? call.oneOf("secret", "true", "false") : null;
        if (secret != null) {
            options.add(secret.equals("true") ? Write.Option.SECRET : Write.Option.NOT_SECRET);
        }
        String passwords = route.has(Capability.PASSWORDS) ? call.oneOf("passwords", "secret", "readable") : null;
        if (passwords != null) {
            options.add(passwords.equals("secret") ? Write.Option.SECRET_PASSWORDS : Write.Option.READABLE_PASSWORDS);
        }
        if (call.hasStoredNames()) {
            options.add(Write.Option.STORED_NAMES);
        }
        return options;
    }

    private static Map<WriteRule, Choice> ofRules(ApiCall call, WritePolicy policy) {
        Map<WriteRule, Choice> choices = new EnumMap<>(WriteRule.class);
        for (WriteRule rule : policy.rulesFor(Write.Origin.HTTP)) {
            if (!rule.choices().isEmpty() && call.get(rule.parameter()) != null) {
                List<String> words = rule.choices().stream().map(it -> it.name().toLowerCase(Locale.ROOT)).toList();
                String word = call.oneOf(rule.parameter(), words.toArray(String[]::new));
                if (word != null && words.contains(word)) {
                    choices.put(rule, rule.choices().get(words.indexOf(word)));
                }
            }
        }
        return choices;
    }
}
