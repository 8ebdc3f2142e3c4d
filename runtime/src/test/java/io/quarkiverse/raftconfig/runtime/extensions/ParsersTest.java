package io.quarkiverse.raftconfig.runtime.extensions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = { "kafka.bootstrap.servers | a:9092,a:9092 | a:9092,",
            "kafka.bootstrap.servers | a:9092 | ,a:9092", "kafka.bootstrap.servers | a:9092 | ''",
            "KAFKA_BOOTSTRAP_SERVERS | a:9092 | a:9092, ,b:9092", "mp.messaging.incoming.orders.bootstrap.servers | '' | ,",
            "mp.messaging.connector.smallrye-kafka.bootstrap.servers | a:9092 | ' '",
            "kafka.interceptor.classes | '' | acme.Audit,", "KAFKA_METRIC_REPORTERS | acme.A, acme.B | acme.A,,acme.B",
            "mp.messaging.incoming.orders.partition.assignment.strategy | acme.Sticky | acme.Sticky," })
    void whatStopsTheStartOfAKafkaClientOfVersion42IsRejected(String name, String valid, String invalid) {
        List<ExtensionConfigValidator.ValueRule> rules = new KafkaConfigValidator().values().stream()
                .filter(it -> it.names().matcher(name).matches()).toList();

        assertThat(rules).allMatch(it -> accepts(it, valid)).anyMatch(it -> !accepts(it, invalid));
    }

    @Test
    void aReactiveUrlWithoutADriverIsRejected() {
        assertThat(new ReactivePoolConfigValidator().values().getFirst().accepts().test("db:5432")).isFalse();
    }

    private static boolean accepts(ExtensionConfigValidator.ValueRule rule, String value) {
        try {
            return (value.isEmpty() && !rule.checksEmptyValues()) || rule.accepts().test(value);
        } catch (RuntimeException e) {
            return false;
        }
    }
}
