package io.quarkiverse.raftconfig.fleet.checks.model;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

import io.quarkiverse.raftconfig.raft.codec.FieldReader;
import io.quarkiverse.raftconfig.raft.codec.FieldWriter;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** The fields of a violation. The sender may be a faulty application, so what is read is bounded. */
public final class ReasonCodec {
    private static final Pattern CODE = Pattern.compile("[a-z0-9-]{1,64}");
    private static final Pattern ARGUMENT = Pattern.compile("[\\w.]{1,100}");
    private static final int ARGUMENTS_MAX = 32;

    private ReasonCodec() {
    }

    public static void write(FieldWriter out, CodedViolation violation) {
        out.text(1, violation.name()).text(2, violation.reason().code())
                .records(3, violation.reason().arguments().entrySet(), ApplicationCodec::writeTextEntry)
                .text(4, violation.message());
    }

    public static CodedViolation violation(FieldReader in) {
        return violation(in.text(1), in.text(2), valid(ApplicationCodec.shortTextMap(in, 3)), in.text(4));
    }

    /** A malformed code becomes {@link ReasonCode#UNSPECIFIED}. */
    public static CodedViolation violation(String name, String code, Map<String, String> arguments, String message) {
        return (CODE.matcher(code).matches() ? new CodedReason(code, arguments, message) : ReasonCode.UNSPECIFIED.of(message))
                .at(name);
    }

    /** The first {@link #ARGUMENTS_MAX} arguments with a well-formed name. */
    public static Map<String, String> valid(SortedMap<String, String> arguments) {
        Map<String, String> valid = new TreeMap<>();
        arguments.entrySet().stream().filter(it -> ARGUMENT.matcher(it.getKey()).matches()).limit(ARGUMENTS_MAX)
                .forEach(it -> valid.put(it.getKey(), it.getValue()));
        return valid;
    }
}
