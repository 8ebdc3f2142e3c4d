package io.quarkiverse.raftconfig.rejection;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The catalogue of reasons, each with its message. Codes and arguments are promised to clients; messages may change. A new code
 * also needs a row in {@code openapi.yaml}.
 * <p>
 * A name in braces is an argument. The exception is <code>{text}</code>: English that only goes into the message. The message
 * of a violation continues a sentence that begins with the name of a property.
 */
@SuppressWarnings("ImmutableEnumChecker") // Its lists are unmodifiable.
public enum ReasonCode {
    // Without details
    /** Another node has given the reason without a code, or with one that this version does not know. */
    UNSPECIFIED("{text}"),
    /** A parameter, a header or the body has the wrong form. */
    INVALID_INPUT("{text}"),
    /** The parts of the request can't be combined, or this node can't do what they ask for. */
    NOT_POSSIBLE("{text}"),
    /** The API has no route for the path. */
    NO_SUCH_PATH("{text}"),
    /** A restart was asked for an application of which no instance runs. */
    NOTHING_TO_RESTART("{text}"),
    /** The member lacks a setting without which it would lose what is written. */
    STORE_NOT_DURABLE("Nothing was written, because the store would lose it: {text}"),

    // Names
    NAME_EMPTY("must not be empty"),
    NAME_TOO_LONG("must have at most {max} bytes"),
    NAME_SYNTAX("must consist of segments of [A-Za-z0-9_/:@$+-] or \"quoted\" segments, separated by dots. A "
            + "segment may have an index such as [0], and the name may begin with %profile. The character at "
            + "position {position} is not allowed"),
    NAME_NEEDS_QUOTES("needs quotes around the category: {name}"),
    NAME_RESERVED("is reserved for planned changes and proposals. Write {name} instead"),
    NAME_OF_PROPOSAL("is a part of a proposal"),
    PROTECTED("is protected: a replicated value must not change the platform or the security of the application. It can't "
            + "be opened, so set it in the deployment. quarkus.raft-config.names.protected can permit single names, but "
            + "never those of this extension"),
    PROTECTED_SETTING("is protected: by default, a stored setting can only tune the application, and can't cut off the store. "
            + "Check the name. If it is right, add its prefix to quarkus.raft-config.open, and build the application again"),
    PROTECTED_UNLESS_OPENED("is protected. To store the settings of other applications, set "
            + "quarkus.raft-config.followers.settings=true on all members"),
    PROTECTED_FOR_OTHERS("is protected. To store the settings of REST clients, pools and caches for other applications, "
            + "set quarkus.raft-config.followers.settings=true on all nodes with the HTTP API, and on all "
            + "members"),
    PROTECTED_BY_REFERENCE("is protected: a replicated value must not change the security of the application, and the "
            + "setting {setting} refers to it. quarkus.raft-config.names.protected can permit it: !{name}"),
    FIXED_BY_BUILD("is fixed by the build. Change it in application.properties, and build the application again"),
    NEEDS_APPLICATION("can only be stored for one application"),
    MISSPELLED_SETTING("is protected, because the schema does not have it. Did you mean {didYouMean}?"),
    NO_SUCH_COMPONENT("is protected, because the application has no such client, pool, cache or method. Its schema "
            + "lists the settings"),
    UNCONFIRMED_SETTING("is protected: no running instance has confirmed that it takes this setting from the store. "
            + "Write it while the application runs"),
    UNMAPPED_NAME("is not one of the properties below {prefix} that {declaredBy} maps{text}", "didYouMean"),
    MAP_NEEDS_ENTRIES("is a map of a @ConfigMapping, which ignores a map in one value. Write each entry as {name}.KEY"),
    ELEMENT_OF_ONE_VALUE("is an element of {name}, which is stored as one value, so the other elements would be lost. Write "
            + "the whole list or map as one value, or replace that value with all its elements at once"),
    BOTH_FORMS("is an element of {name}, which the same write sets as one value. Write only one of the two forms"),
    UNKNOWN_NAME("is rejected by the application {application}: it {text}", "didYouMean"),
    /**
     * No application is known to use the name, and the import rejects such names. {@code variable} is {@code true} if it is the
     * name of an environment variable.
     */
    UNUSED_NAME("{text}", "variable"),

    // Values
    WRONG_TYPE("must be {allowed}: {declaredBy} declares {type}", "expected"),
    VALUE_EMPTY("must not be empty; expected {allowed}: {declaredBy} declares {type}", "expected"),
    /**
     * The value violates {@code constraint}, a {@code Constraint}. {@code explanation} is its own message, if that can't
     * contain the value. {@code ownMessage} is {@code true} if the application has written that message.
     */
    CONSTRAINT_VIOLATED("{text}: declared by {declaredBy}", "constraint", "explanation", "ownMessage"),
    TYPE_NOT_LOADABLE("can't be checked: the application can't load {type}, which {declaredBy} declares. In a native "
            + "executable, add it to @RegisterForReflection"),
    CONSTRAINT_NOT_CHECKED("can't be checked, because a constraint of {declaredBy} throws an exception"),
    READ_BEFORE_STORE("would never reach {place}, not even after a restart, because Quarkus runs that code before it reads the "
            + "store. Change the deployed value instead. Or change that code, so that it reads the value at each use, from a "
            + "Supplier or a LiveValue"),
    /** An extension rejects the value, for instance that of a flag or of an HTTP header. */
    INVALID_VALUE("{text}"),
    INVALID_LOG_LEVEL("must be a log level: {values}"),
    VALUE_ENCRYPTED("must not be encrypted by the client. Send the value in clear text"),
    VALUE_HAS_EXPRESSION("must not contain an expression: write the text that ${...} stands for"),
    NOT_UNICODE("must be Unicode text, but contains half of a surrogate pair"),
    VALUE_TOO_LARGE("the value of {name} has {size} bytes; at most {max} are allowed ({setting})"),
    /** A name or the whole write is larger than {@code setting} allows. */
    LIMIT_EXCEEDED("{text}; at most {max} are allowed ({setting})"),
    FLAG_TYPE_CHANGED("would become a boolean flag, but the variants of {name} have another type. To choose a variant, "
            + "write its JSON with another defaultVariant"),
    SAME_FLAG("is the same flag as {name}. Use that name, or remove it"),

    // The next start, and other applications
    REQUIRED_TO_START("is required by {declaredBy} to start, and no config source would have a value"),
    GROUP_INCOMPLETE("is required by {declaredBy} to start, and no config source would have a value. Write or remove "
            + "all parts that belong together in one write"),
    REQUIRED_TO_READ("is read by {declaredBy}, which would fail, because no config source would have a value. Set another "
            + "value, or first release the application with a default value or an Optional"),
    /** The application could not start after the write. */
    PREVENTS_START("{text}"),
    /** A live bean can be created with the present values, but not with the new ones. */
    BROKEN_BEAN("breaks {text}"),
    LOGIN_REFUSED("is part of a login that {text}"),
    /** It is not known whether a bean or a database accepts the value. */
    NOT_REHEARSED("was not rehearsed, because {text}"),
    SAME_SETTING("is the same setting as {name}. Write only that name, or remove it in the same write"),
    REJECTED_BY_APPLICATION("can't be used by {text}"),
    REJECTED_BY_MEMBER("is rejected: {text}"),
    UNCHECKED("Nothing was written, because these applications have not checked the values: {applications}. "
            + "They are down, starting or too slow. Try again"),
    /** Follows the violations of an application that has rejected many writes, or could not run a check. */
    CHECK_MAY_BE_FAULTY("is rejected by an application whose check may be faulty"),

    // Secrets
    MUST_BE_SECRET("is a Secret there, but the members would store and show it in clear text. Write it as a secret, "
            + "or add the name to quarkus.raft-config.names.secret on all nodes"),
    PASSWORD_IN_VALUE("contains a password, so the write must say whether the value is secret"),
    SECRET_COMPARED("is secret, so its value can't be compared. Compare its revision or its version"),
    /** The write would overwrite a secret without a condition. */
    SECRET_EXISTS("{text}, and is secret", "name"),
    SECRET_ROLLED_BACK("{name} is secret, so a rollback of its value needs a condition"),
    SECRET_NEEDS_KEY("Nothing was written, because {text} needs a key. Create one with openssl rand "
            + "-base64 32, set it as quarkus.raft-config.secrets.key on all members, and restart them one by "
            + "one"),
    /** This node can't encrypt or decrypt a secret that the write needs. */
    KEY_UNAVAILABLE("{text}"),
    SECRET_WITHHELD("is a shared secret, but these applications read it and have a token without shared secrets: "
            + "{applications}. Store it as a secret of each application, or replace these tokens with ones "
            + "from an administrator"),
    SECRET_UNCOVERED("hides the shared secret {name}, which a token of the application does not cover. Without it, "
            + "the application could not start. An administrator can replace that token"),
    SECRET_UNREADABLE("would be encrypted with the key {key}, which running instances of these applications lack: "
            + "{applications}. Set quarkus.raft-config.secrets.key there, and restart them"),
    SECRET_READER_SILENT("is a secret that these applications can't read, and they have not answered whether they use it: "
            + "{applications}. Try again"),
    NO_SUCH_TOKEN("The application {application} has no token {id}"),

    // Trials, approvals and plans
    TRIAL_REQUIRED("must be tried before it is written: {setting} lists it, or a property whose value refers to it"),
    TRIAL_REQUIRED_LATER("must be tried before it is written: {setting} lists it, or a property whose value refers to it. "
            + "That is not possible for a change that begins later"),
    TRIAL_NEEDS_RESTART(
            "takes effect after a restart, so it can't be tried first. Nothing was written. Write it without a trial"),
    /** The trial has failed on {@code instance}. A writer could accept its {@code objections}. */
    TRIAL_OBJECTED("{text}", "instance", "objections"),
    /** Nothing has used the values during the trial. */
    TRIAL_UNJUDGED("{text}. Send requests to each instance during the trial, or give the applications a health "
            + "check with @HealthGroup(\"trial\") that uses the values"),
    /** An instance is in another trial. */
    TRIAL_BUSY("{text}"),
    TRIAL_TOO_SHORT("must take at least {seconds} seconds, because {name} requires a trial "
            + "(quarkus.raft-config.trials.min-duration). Nothing was written"),
    TRIAL_NOT_ACCEPTABLE("can't be accepted, because {name} requires a trial, and "
            + "quarkus.raft-config.trials.acceptable does not list {objection}. Nothing was written"),
    NEEDS_TRIAL("must be sent together with a trial"),
    COMMENT_REQUIRED("is required for a write without {skipped}: {text}"),
    APPROVAL_WITH_COMPARE("is not possible for changes that a second person must approve "
            + "(quarkus.raft-config.names.approval or names.application-approval). Send the changes without it"),
    APPROVAL_UNAVAILABLE("The change needs the approval of a second person, but {text}"),
    OWN_PROPOSAL("Proposal {revision} needs the approval of somebody other than its author, {author}"),
    PROPOSAL_OUTDATED("Proposal {revision} can't be approved any more: it has ended, or one of its properties was "
            + "written since. Nothing was written by this request"),
    /** The begin or the end of the change is too early or too late. */
    INVALID_TIME("{text}"),
    END_PLANNED("has a value that ends at {at}. No other change can be planned before that: wait, or cancel the "
            + "end"),
    UNDO_OUTDATED("Nothing was undone, because somebody has changed {names} after revision {revision}"),
    UNDO_INCOMPLETE("Nothing was undone, because revision {revision} has also changed properties outside of this application "
            + "or of your rights"),
    IDEMPOTENCY_KEY_REUSED("was already used for another write: use a new key"),

    // Imports
    PARTLY_IMPORTABLE("Nothing was imported"),
    IMPORT_NEEDS_REVISION("An import must name the revision that the file is based on"),
    TOO_MANY_REMOVALS("is {max}, but the import would remove {count}: {names}. Check the file"),
    DRIFT("The import would overwrite changes that are not from its source: {names}. Nothing was imported. "
            + "Copy these changes to the file"),
    /** The file or body can't be read, at {@code line} if that is known. */
    FILE_SYNTAX("{text}", "line"),
    /** The file is not in UTF-8, from {@code line} on if that is known. */
    FILE_ENCODING("{text}. Save it as UTF-8", "line"),
    /** The file has no property with a value. */
    FILE_EMPTY("{text}. Check the file name"),
    FILE_IS_FLAGD("is a flagd file"),
    FILE_LOOKS_LIKE_YAML("looks like YAML"),
    FILE_LOOKS_LIKE_ENV("looks like a .env file"),
    /** A manifest of Kubernetes has an object without properties. */
    FILE_HAS_OTHER_OBJECT("has the {kind} {name} in document {document}. Only a ConfigMap with data can be imported"),
    /** The file is something else, such as an error page. */
    FILE_NOT_CONFIGURATION("{text}. Check the command that has made the file"),
    FILE_LOOKS_LIKE_JSON("looks like JSON. It may be an error response: check the command that has made the file"),
    FILE_IS_LISTING("is a response that describes properties"),
    FILE_FOR_OTHER_PROFILES("has only properties for other profiles than {profiles}"),
    FILE_FOR_SOME_PROFILES("is only for some profiles of Spring, so a replace would remove the properties of all others"),
    PROFILE_REQUIRED("is required, because running instances have the profile {profiles}. They read other values from "
            + "this file than those for prod: {names}"),
    NOTHING_TO_IMPORT("has no property with a value that can be imported. Check the file"),
    OUTSIDE_PREFIX("is not below the prefix {prefix}"),
    NEEDS_ADMIN("needs the right admin: it concerns logging, the login, or the library of an extension"),
    ENCRYPTED_BY_OTHER_TOOL("is encrypted by another tool, so the application could not use it. Decrypt the file first. To "
            + "store the text unchanged, write it as a single property"),
    NOT_A_FLAG("has a value that is not a flag. Remove it first"),
    LIST_IN_ONE_VALUE("is one element of a list that the store has as one value with commas. Add the whole list to the "
            + "file"),
    SECRET_IN_CHANGED_LIST("is a secret without a value in the file, in a list that the file changes, so it could end up in "
            + "another element. Add its value to the file, or write single properties"),
    BESIDE_KEPT_SECRET("may belong together with the stored secret {name}, whose value in the file would not be applied. "
            + "Change both in one write, or leave that secret empty in the file"),
    LIST_NOT_IMPORTABLE("belongs to a list with other properties that can't be imported, so the whole list is kept as it "
            + "is"),
    SHARED_VALUE_KEPT("has a stored value for all applications, which the application keeps"),
    LIST_DRIFTED("belongs to a list that somebody else has changed, so the whole list is kept"),
    BELONGS_TO_SKIPPED("belongs together with {name}, which {text}"),
    REPLACES_SKIPPED("would take the place of {name}, which is for an active profile and can't be imported"),
    KEPT_FOR_EXPRESSION("is kept, because the expression of {name} refers to it, and the application needs that to start");

    private static final String TEXT = "text";
    private static final Map<String, ReasonCode> BY_ID = Stream.of(values())
            .collect(Collectors.toMap(ReasonCode::id, it -> it));

    private final String template;
    private final List<String> placeholders;
    private final List<String> optionalArguments;

    /** @param optionalArguments those that {@link CodedReason#with} may add */
    ReasonCode(String template, String... optionalArguments) {
        this.template = template;
        this.placeholders = Placeholder.PATTERN.matcher(template).results().map(it -> it.group(1)).distinct().toList();
        this.optionalArguments = List.of(optionalArguments);
    }

    /** The constructor of an enum can't use its static fields. */
    private static final class Placeholder {
        static final Pattern PATTERN = Pattern.compile("\\{(\\w+)}");
    }

    /** The code as clients get it, such as {@code wrong-type}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static ReasonCode byId(String id) {
        return BY_ID.getOrDefault(id, UNSPECIFIED);
    }

    String template() {
        return template;
    }

    public List<String> arguments() {
        return Stream.concat(placeholders.stream().filter(it -> !it.equals(TEXT)), optionalArguments.stream()).toList();
    }

    /** @param values for the names in braces, in their order */
    public CodedReason of(Object... values) {
        if (values.length != placeholders.size()) {
            throw new IllegalArgumentException(this + " needs " + placeholders);
        }
        Map<String, String> arguments = new TreeMap<>();
        for (int i = 0; i < values.length; i++) {
            arguments.put(placeholders.get(i), String.valueOf(values[i]));
        }
        String message = Placeholder.PATTERN.matcher(template)
                .replaceAll(it -> Matcher.quoteReplacement(String.valueOf(values[placeholders.indexOf(it.group(1))])));
        arguments.remove(TEXT);
        return new CodedReason(id(), arguments, message);
    }
}
