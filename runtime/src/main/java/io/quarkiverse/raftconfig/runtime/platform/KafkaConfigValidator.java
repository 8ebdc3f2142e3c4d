package io.quarkiverse.raftconfig.runtime.platform;

import java.util.List;
import java.util.stream.Stream;

import org.apache.kafka.common.utils.Utils;

import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;

/** Validates the addresses of brokers before a write, with the parser of the Kafka client. No name is resolved. */
public class KafkaConfigValidator implements ExtensionConfigValidator {

    @Override
    public List<ValueRule> values() {
        return List.of(new ValueRule("(?i)(kafka.|mp\\.messaging\\..+\\.)bootstrap[._]servers",
                "a list of host:port, such as kafka-1:9092,kafka-2:9092",
                brokers -> Stream.of(brokers.split(",", -1)).map(String::strip).filter(broker -> !broker.isEmpty())
                        .allMatch(broker -> Utils.getHost(broker) != null && Utils.getPort(broker) <= 65_535)));
    }
}
