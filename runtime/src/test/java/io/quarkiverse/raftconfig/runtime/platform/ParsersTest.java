package io.quarkiverse.raftconfig.runtime.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;

/** The parsers of libraries that check the value of a setting. */
class ParsersTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = { "kafka.bootstrap.servers | PLAINTEXT://a:9092, b:9092 | a:9092,b",
            "KAFKA_BOOTSTRAP_SERVERS | a:9092 | a", "mp.messaging.outgoing.orders.bootstrap.servers | [::1]:9092 | a:99999",
            "quarkus.datasource.reactive.max-size | 1 | 0", "quarkus.datasource.archive.reactive.max-size | 20 | -1",
            "quarkus.stork.bank.service-discovery.address-list | a:80, b | a:http" })
    void theLibraryAcceptsOneValueAndRejectsTheOther(String name, String valid, String invalid) {
        ExtensionConfigValidator.ValueRule rule = Stream
                .of(new KafkaConfigValidator(), new ReactivePoolConfigValidator(), new StorkConfigValidator())
                .flatMap(it -> it.values().stream()).filter(it -> it.names().matcher(name).matches()).findFirst().orElseThrow();

        assertThat(accepts(rule, valid)).isTrue();
        assertThat(accepts(rule, invalid)).isFalse();
    }

    @Test
    void aReactiveUrlWithoutADriverIsRejected() {
        assertThat(new ReactivePoolConfigValidator().values().get(0).accepts().test("db:5432")).isFalse();
    }

    private static boolean accepts(ExtensionConfigValidator.ValueRule rule, String value) {
        try {
            return rule.accepts().test(value);
        } catch (RuntimeException e) {
            return false;
        }
    }
}
