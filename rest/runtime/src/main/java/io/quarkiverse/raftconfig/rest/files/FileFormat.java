package io.quarkiverse.raftconfig.rest.files;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.LongConsumer;
import java.util.function.Predicate;

import jakarta.ws.rs.core.MediaType;

import io.quarkiverse.raftconfig.Property;
import io.quarkiverse.raftconfig.rest.http.MediaTypes;

/**
 * The formats of exports and imports. YAML and {@code .properties} files are read as Quarkus reads them. Error messages never
 * have a value, and values of secrets are not written.
 */
public enum FileFormat {
    PROPERTIES,
    JSON,
    YAML,
    /** Only for imports. */
    ENV;

    public static FileFormat of(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }

    public static FileFormat of(MediaType type) {
        return List.of(values()).stream().filter(it -> it.type().equals(type)).findFirst().orElseThrow();
    }

    public MediaType type() {
        return switch (this) {
            case PROPERTIES, ENV -> MediaTypes.TEXT;
            case JSON -> MediaTypes.JSON;
            case YAML -> MediaTypes.YAML;
        };
    }

    /** The number in {@code ETags}, 0 for the default format. */
    public int representation() {
        return switch (this) {
            case PROPERTIES, ENV -> 0;
            case JSON -> 1;
            case YAML -> 2;
        };
    }

    /** Rejects text that looks like another format, for a request that names none. */
    public void rejectOthers(String text) {
        if (this == PROPERTIES) {
            JavaProperties.rejectYaml(text);
            JavaProperties.rejectEnv(text);
        }
    }

    /** @throws Problem if the text is not valid in this format, or too large */
    public FileValueCollector read(String text, FileLimits limits) {
        FileValueCollector values = new FileValueCollector(limits);
        read(text, values);
        return values;
    }

    void read(String text, FileValueCollector values) {
        switch (this) {
            case PROPERTIES -> JavaProperties.read(text, values);
            case JSON -> JsonFile.read(text, values);
            case YAML -> YamlFile.read(text, values);
            case ENV -> EnvFile.read(text, values);
        }
    }

    /**
     * @param secret whether to leave out the value of a name
     * @param memory as in {@link FileLimits}, for what the format needs besides the names and values
     */
    public String write(Collection<Property> properties, Predicate<String> secret, LongConsumer memory) {
        return switch (this) {
            case PROPERTIES -> JavaProperties.write(properties, secret);
            case JSON -> JsonFile.write(properties, secret);
            case YAML -> YamlFile.write(properties, secret, memory);
            case ENV -> throw new AssertionError("no export has this format");
        };
    }
}
