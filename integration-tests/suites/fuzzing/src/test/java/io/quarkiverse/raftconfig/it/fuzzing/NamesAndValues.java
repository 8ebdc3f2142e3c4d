package io.quarkiverse.raftconfig.it.fuzzing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.properties.command.PropertyValueRules;
import io.quarkiverse.raftconfig.properties.name.EmbeddedPasswords;
import io.quarkiverse.raftconfig.properties.name.FeatureFlags;
import io.quarkiverse.raftconfig.properties.name.LogLevelNames;
import io.quarkiverse.raftconfig.properties.name.NameRules;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.properties.name.PropertyName;
import io.quarkiverse.raftconfig.properties.name.RestClientHeaderNames;
import io.quarkiverse.raftconfig.properties.state.RecordKind;
import io.quarkiverse.raftconfig.rejection.CodedReason;
import io.quarkiverse.raftconfig.rejection.ReasonCode;

/** The rules that look into the name or the value of a property. */
final class NamesAndValues {

    static final NameRules RULES = new NameRules(null, NameRules.SECRET, List.of("*.tried"), List.of("payments.*"));

    private NamesAndValues() {
    }

    /** A name that is too long only gets to {@link PropertyName}. The targets for writes and files check that. */
    static final class Names implements Parser {
        @Override
        public void read(byte[] input) {
            String name = new String(input, UTF_8);
            PropertyName.printable(name);
            CodedReason problem = PropertyName.problem(name);
            if (problem != null && problem.is(ReasonCode.NAME_TOO_LONG)) {
                return;
            }
            ParsedName parsed = ParsedName.of(name);
            parsed.segments().forEach(ParsedName.Segment::keyOfGroup);
            Stream.<Runnable> of(parsed::beginnings, parsed::around, parsed::list, parsed::listsAround,
                    parsed::root,
                    parsed::profile).forEach(Runnable::run);
            Stream.<Consumer<String>> of(RULES::isProtected, RULES::isForAdministrators, RULES::isStorableForOthers,
                    RULES::isSecretByName, RULES::isTriedFirst, RULES::needsApproval, RULES::isRestricted,
                    RULES::mayChangeSecurity,
                    RecordKind::isProperty, FeatureFlags::isName).forEach(it -> it.accept(name));
            RecordKind.propertyOf(name);
            LogLevelNames.withQuotes(name);
            RestClientHeaderNames.problem(name, "x");
        }

        @Override
        public List<byte[]> seeds(String text, int count) {
            return Seeds.of(text, count, "TEXT", "%prod.shop.\"eu.west\"«[NUMBER]».TEXT", "%{a}.props[registry.url].apiKey",
                    "quarkus.log.category.\"TEXT\".level", "quarkus.rest-client.\"TEXT\".headers.Authorization",
                    "quarkus.oidc.credentials.client-secret.method", "%until+600000ms+remove--orders.TEXT",
                    "%at-20300101T000000Z-absent.TEXT", "%proposal-0123456789abcdef-trial-20s-remove.TEXT");
        }
    }

    static final class Values implements Parser {
        @Override
        public void read(byte[] input) {
            String value = new String(input, UTF_8);
            PropertyValueRules.problem(value);
            EmbeddedPasswords.replaced(value);
            RestClientHeaderNames.problem("quarkus.rest-client.headers.x", value);
            Stream.<Consumer<String>> of(EmbeddedPasswords::areIn, FeatureFlags::isValueWithoutText, FeatureFlags::isBoolean,
                    LogLevelNames::isValue).forEach(it -> it.accept(value));
        }

        @Override
        public List<byte[]> seeds(String text, int count) {
            return Seeds.of(text, count, "TEXT", "12,5 %", "jdbc:postgresql://ann:TEXT@db:5432/shop?«aNUMBER=1&»password={x}",
                    "jdbc:oracle:thin:ann/TEXT@db;PWD=x,AWS_SESSION_TOKEN:y",
                    "{\"state\": \"ENABLED\", \"variants\": {«\"vNUMBER\": 1.5, »\"TEXT\": true}}");
        }
    }
}
