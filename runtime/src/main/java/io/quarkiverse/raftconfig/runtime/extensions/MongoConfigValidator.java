package io.quarkiverse.raftconfig.runtime.extensions;

import java.util.List;

import com.mongodb.ConnectionString;

import io.quarkiverse.raftconfig.runtime.schema.ExtensionConfigValidator;

/** Validates connection strings before a write, with the parser of MongoDB. It skips those that would need a DNS query. */
public class MongoConfigValidator implements ExtensionConfigValidator {

    @Override
    public List<ValueRule> values() {
        return List.of(new ValueRule("quarkus\\.mongodb\\.(.+\\.)?connection-string",
                "a connection string of MongoDB, such as mongodb://db:27017",
                text -> text.startsWith("mongodb+srv://") || !new ConnectionString(text).getHosts().isEmpty()));
    }
}
