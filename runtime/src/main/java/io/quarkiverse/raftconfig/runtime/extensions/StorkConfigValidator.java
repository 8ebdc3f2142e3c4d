package io.quarkiverse.raftconfig.runtime.extensions;

import java.util.List;
import java.util.stream.Stream;

import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;
import io.smallrye.stork.utils.StorkAddressUtils;

/** Validates the addresses of a static service discovery before a write, with the parser of Stork. */
public class StorkConfigValidator implements ExtensionConfigValidator {

    @Override
    public List<ValueRule> values() {
        return List.of(new ValueRule("quarkus\\.stork\\..+\\.service-discovery\\.address-list",
                "a list of host:port, such as orders-1:8080,orders-2:8080",
                addresses -> Stream.of(addresses.split(",", -1)).map(String::strip)
                        .allMatch(address -> StorkAddressUtils.parseToHostAndPort(address, 80, "an address") != null)));
    }
}
