package io.quarkiverse.raftconfig.cli.report;

import static java.util.Map.entry;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.quarkiverse.raftconfig.api.ReasonView;

/**
 * What a user of the command can do about a rejection. The message of the store says what is wrong, and may change. So a remedy
 * is chosen by the {@code code} of the reason alone. A reason without a known code gets none.
 *
 * @param options the names of the options of the running subcommand, and its objections as in
 *        {@code --accept=unknown}. A remedy that names any other option is left out
 * @param body what the running subcommand sends, such as {@code The file a.yaml}
 */
public record Remedies(Set<String> options, String body) {
    private static final String ACCEPT_UNREADABLE = "An administrator can go on anyway, with --accept=unreadable.";
    private static final String LIST_PROPOSALS = "raft-config proposals lists the open proposals.";

    /** A name in braces stands for that argument of the reason. A sentence is left out if the reason lacks its argument. */
    static final Map<String, List<String>> BY_CODE = Map.ofEntries(
            // Names
            remedy("name-needs-quotes", "A shell removes these quotes, unless you write '{name}'."),
            remedy("name-reserved", "To plan its change, add --at or --for."),
            remedy("needs-application", "Add --app."),
            remedy("unconfirmed-setting", "To store it anyway, add --accept=unknown."),
            remedy("unknown-name", "To store it for a later release, add --accept=unknown."),
            remedy("unmapped-name", "To store it for a later release, add --accept=unknown."),
            remedy("unused-name", "To import it anyway, add --accept=unused."),
            remedy("unchecked", "To store the values anyway, add --accept=unchecked."),
            remedy("check-may-be-faulty", "To store the values anyway, add --accept=unchecked."),
            remedy("constraint-not-checked", "To store the values anyway, add --accept=unchecked."),
            remedy("read-before-store", "To store the values anyway, add --accept=unchecked."),
            remedy("broken-bean", "To store the values anyway, add --accept=broken."),
            remedy("login-refused", "To store the values anyway, add --accept=broken."),
            remedy("group-incomplete", "To change several properties in one write, add --and."),
            // Secrets
            remedy("must-be-secret", "To write it as a secret, add --secret, and pass the value on standard input."),
            remedy("password-in-value", "To hide it, add --secret, and pass the value on standard input.",
                    "To let everybody read it, add --no-secret.", "Add --passwords=secret, or --passwords=readable."),
            remedy("secret-exists", "To overwrite it, pass the value with --secret or --stdin.",
                    "In a write of several properties, use --and-file."),
            remedy("secret-withheld", "To store it for one application, use --app and --secret.", ACCEPT_UNREADABLE),
            remedy("secret-uncovered", ACCEPT_UNREADABLE),
            remedy("secret-unreadable", ACCEPT_UNREADABLE),
            remedy("secret-reader-silent", ACCEPT_UNREADABLE),
            // Trials
            remedy("trial-required", "Add --trial.", "An administrator can write it at once, with --trial=none and --comment."),
            remedy("trial-required-later", "Make the change when it is due, with --trial instead of --at.",
                    "An administrator can plan it, with --trial=none and --comment."),
            remedy("trial-needs-restart", "To see why it needs a restart, use --dry-run instead of --trial."),
            remedy("trial-unjudged", "To write the values anyway, add --accept=unjudged."),
            remedy("trial-objected", "If the change is meant to do that, add --accept={objections}."),
            remedy("trial-too-short", "Use --trial={seconds}s."),
            remedy("needs-trial", "Add --trial."),
            // Approvals
            remedy("approval-unavailable", "An administrator can write it at once, with --approval=none and --comment."),
            remedy("own-proposal", "In an emergency, an administrator can write without approval: see raft-config help set."),
            remedy("name-of-proposal", LIST_PROPOSALS),
            remedy("proposal-outdated", LIST_PROPOSALS),
            // Undos
            remedy("undo-outdated", "To take back only other properties, add --prefix.",
                    "To take back the later changes too, use raft-config rollback."),
            remedy("undo-incomplete", "To take back all of it, leave out --app, and use a login that may write all of it.",
                    "To take back only a part, add --prefix. With --app, --prefix='' chooses all of that application."),
            // Tokens
            remedy("no-such-token", "raft-config token list --app {application} lists its tokens."),
            // Imports
            remedy("partly-importable", "To import the other properties, add --skip=refused."),
            remedy("shared-value-kept", "To give it a value of its own, use raft-config set."),
            remedy("too-many-removals", "If that is intended, add --max-removals={count}."),
            remedy("drift", "To leave these properties alone, add --drift=keep.", "To overwrite them, add --drift=overwrite."),
            remedy("profile-required", "Add --profile={profiles}, or --profile=prod if you want the values for prod."),
            remedy("file-empty", "To remove all properties on purpose, apply {} with --format=json."),
            remedy("file-is-flagd", "Import it with --format=flagd."),
            remedy("file-looks-like-yaml", "Add --format=yaml, or --format=properties if it is a .properties file."),
            remedy("file-looks-like-env", "Add --format=env."),
            remedy("file-has-other-object", "To leave it out, add --skip=refused."),
            remedy("file-looks-like-json", "If it is configuration, add --format=json."),
            remedy("file-is-listing", "To get a file, use raft-config export."),
            remedy("file-for-other-profiles", "Check --profile."),
            remedy("file-for-some-profiles", "Import it with --mode=merge, or with a prefix such as --prefix=%dev."));

    /** The options that set a parameter of the HTTP API. */
    private static final Map<String, String> BY_PARAMETER = Map.ofEntries(entry("application", "--app"), entry("at", "--at"),
            entry("until", "--for"), entry("comment", "--comment"), entry("trial", "--trial"),
            entry("unjudged", "--accept=unjudged"), entry("failures", "--accept=failures"),
            entry("refusals", "--accept=refusals"), entry("latency", "--accept=latency"), entry("errors", "--accept=errors"),
            entry("leaveOut", "--leave-out"), entry("maxRemovals", "--max-removals"), entry("profile", "--profile"),
            entry("format", "--format"));

    private static final Pattern OPTION = Pattern.compile("--accept=[a-z-]+|--[a-z-]+");
    private static final Pattern ARGUMENT = Pattern.compile("\\{(\\w+)}");

    private static Map.Entry<String, List<String>> remedy(String code, String... sentences) {
        return entry(code, List.of(sentences));
    }

    /** The sentences that follow the message of {@code reason}, each after a space; empty if there are none. */
    String of(ReasonView reason) {
        Map<String, Object> arguments = reason.arguments();
        if (isTrue(arguments.get("variable"))) {
            // Under its own name, an unused variable would have no effect. The message has the way out.
            return "";
        }
        List<String> sentences = new ArrayList<>();
        for (String sentence : BY_CODE.getOrDefault(reason.code(), List.of())) {
            if (isPossible(sentence)
                    && ARGUMENT.matcher(sentence).results().allMatch(it -> arguments.get(it.group(1)) != null)) {
                sentences.add(
                        ARGUMENT.matcher(sentence)
                                .replaceAll(it -> Matcher.quoteReplacement(String.valueOf(arguments.get(it.group(1))))));
            }
        }
        if (!sentences.isEmpty() && isTrue(arguments.get("forwarded"))) {
            sentences.add("This node is a follower, so also name a member in --store.");
        }
        return sentences.isEmpty() ? "" : " " + String.join(" ", sentences);
    }

    private static boolean isTrue(@Nullable Object argument) {
        return String.valueOf(argument).equals("true");
    }

    private boolean isPossible(String sentence) {
        return OPTION.matcher(sentence).results().map(MatchResult::group).allMatch(options::contains);
    }

    /**
     * What the user has to correct, in the terms of the command.
     *
     * @param field of a violation: a parameter, or the name of a property
     */
    String subject(String field) {
        String option = BY_PARAMETER.get(field);
        if (option != null && options.contains(option)) {
            return option;
        }
        return field.equals("body") ? body : field;
    }
}
