package io.quarkiverse.raftconfig.runtime.extensions;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.utils.Utils;

import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;

/**
 * Validates the addresses of brokers and other lists before a write, with the parsers of the Kafka client. No name is resolved,
 * and no class is loaded.
 */
public class KafkaConfigValidator implements ExtensionConfigValidator {
    private static final String CLIENT_OR_CHANNEL = "(?i)(kafka.|mp\\.messaging\\..+\\.)";
    private static final String BROKERS = "a list of host:port, such as kafka-1:9092,kafka-2:9092";

    @Override
    public List<ValueRule> values() {
        return List.of(
                new ValueRule(CLIENT_OR_CHANNEL + "bootstrap[._]servers", BROKERS, KafkaConfigValidator::areAddresses),
                // Quarkus passes an empty value on to the client. A channel with an empty value uses this setting instead.
                new ValueRule("(?i)kafka.bootstrap[._]servers", BROKERS, brokers -> !brokers.isBlank()).alsoForEmptyValues(),
                // Clients before 4.2 accept empty elements, but the stored value must also work after an upgrade.
                new ValueRule(CLIENT_OR_CHANNEL + namesOfLists(),
                        "a list without empty elements, and without a comma at its end",
                        list -> !elements(list).contains("")));
    }

    private static boolean areAddresses(String brokers) {
        return !brokers.isBlank() && elements(brokers).stream().map(String::valueOf).filter(broker -> !broker.isEmpty())
                .allMatch(broker -> Utils.getHost(broker) != null && Utils.getPort(broker) <= 65_535);
    }

    private static List<?> elements(String list) {
        return (List<?>) ConfigDef.parseType("list", list, ConfigDef.Type.LIST);
    }

    /** A regular expression for the settings that a client reads as lists. */
    private static String namesOfLists() {
        return Stream.of(ProducerConfig.configDef(), ConsumerConfig.configDef(), AdminClientConfig.configDef())
                .flatMap(client -> client.configKeys().values().stream()).filter(key -> key.type == ConfigDef.Type.LIST)
                .map(key -> key.name.replace(".", "[._]")).distinct().collect(Collectors.joining("|", "(", ")"));
    }
}
