package io.quarkiverse.raftconfig.fleet.previous;

import java.util.Map;
import java.util.TreeMap;

import io.quarkiverse.raftconfig.fleet.checks.model.ReasonCodec;
import io.quarkiverse.raftconfig.raft.codec.ByteReader;
import io.quarkiverse.raftconfig.raft.codec.ByteWriter;
import io.quarkiverse.raftconfig.rejection.CodedViolation;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** The bytes of violations, as fields of frames. The text and the code are separate fields. */
final class OldReasonCodec {
    private OldReasonCodec() {
    }

    static void writeText(ByteWriter out, CodedViolation violation) {
        out.string(violation.name()).string(violation.message());
    }

    /** A violation with the code {@link ReasonCode#UNSPECIFIED}. */
    static CodedViolation readText(ByteReader in) {
        String name = in.string();
        return ReasonCode.UNSPECIFIED.of(in.string()).at(name);
    }

    static void writeCode(ByteWriter out, CodedViolation violation) {
        writeArguments(out.string(violation.reason().code()), violation.reason().arguments());
    }

    /** @param text what {@link #readText} has returned */
    static CodedViolation readCode(ByteReader in, CodedViolation text) {
        return ReasonCodec.violation(text.name(), in.string(), readArguments(in), text.message());
    }

    static void writeArguments(ByteWriter out, Map<String, String> arguments) {
        OldApplicationCodec.writeMap(out, new TreeMap<>(arguments), ByteWriter::string, ByteWriter::string);
    }

    static Map<String, String> readArguments(ByteReader in) {
        return ReasonCodec.valid(OldApplicationCodec.map(in, ByteReader::string, OldApplicationCodec::text));
    }
}
