package io.quarkiverse.raftconfig.rest.applications;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Size;

import org.eclipse.microprofile.config.inject.ConfigProperties;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.config.spi.Converter;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithConverter;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithDefaults;
import io.smallrye.config.WithName;
import io.smallrye.config.WithParentName;
import io.smallrye.config.WithUnnamedKey;

/** Configuration whose parts belong together, in all ways that there are. */
@ConfigMapping(prefix = "catalog")
public interface Catalog {
    /** By kind. */
    Map<String, Fee> fees();

    /** In order. */
    List<Fee> steps();

    /** With a key that is a number. */
    Map<Integer, Integer> byYear();

    /** Both parts or none. */
    Optional<Tls> tls();

    /** With defaults. */
    @WithDefaults
    Map<String, Shelf> shelves();

    /** At most three. */
    @Size(max = 3)
    Map<String, String> notes();

    /** A rule for all fees. */
    @AssertTrue
    default boolean isAffordable() {
        return fees().values().stream().mapToInt(Fee::percent).sum() <= 2_500;
    }

    /** A name or an address. */
    Optional<InetAddress> host();

    /** With a constraint that fails for some values. */
    @Sung
    @WithDefault("Cups for all")
    String jingle();

    /** With a converter that fails for some values. */
    @WithConverter(Shout.class)
    @WithDefault("Hey")
    String greeting();

    /** Its validator can't sing everything. */
    @Constraint(validatedBy = Singer.class)
    @Retention(RetentionPolicy.RUNTIME)
    @interface Sung {
        String message() default "must be sung";

        Class<?>[] groups() default {};

        Class<? extends Payload>[] payload() default {};
    }

    class Singer implements ConstraintValidator<Sung, String> {
        @Override
        public boolean isValid(String text, ConstraintValidatorContext context) {
            if (text.startsWith("hm")) {
                throw new UnsupportedOperationException("can't sing " + text);
            }
            return true;
        }
    }

    class Shout implements Converter<String> {
        @Override
        public String convert(String text) {
            if (text.startsWith("hm")) {
                throw new UnsupportedOperationException("can't shout " + text);
            }
            return text + "!";
        }
    }

    interface Fee {
        /** Required. */
        @Max(100)
        int percent();

        /** Required. */
        String label();

        /** Both parts or none. */
        Optional<Tls> tls();

        /** Has a default. */
        @WithDefault("true")
        boolean visible();

        /** Elements in an element. */
        Map<String, Tls> byCountry();
    }

    interface Tls {
        /** Required. */
        String keyFile();

        /** Required, with another name. */
        @WithName("cert")
        String certificate();
    }

    interface Shelf {
        /** Has a default. */
        @WithDefault("10")
        int places();

        /** Both parts or none. */
        Optional<Tls> lock();
    }

    /** Another mapping with the same prefix. */
    @ConfigMapping(prefix = "catalog")
    interface Title {
        /** Deployed. */
        String title();

        /** Deployed, at least one. */
        List<String> colors();

        /** Only in the store. */
        String currency();
    }

    @ConfigMapping(prefix = "regions")
    interface Regions {
        /** Has no name of its own. */
        @WithParentName
        @WithUnnamedKey("home")
        Map<String, Region> regions();

        interface Region {
            /** Optional. */
            Optional<String> language();

            /** Both parts or none. */
            Optional<Tls> tls();

            /** With a secret. */
            Optional<Login> login();
        }

        interface Login {
            /** Required. */
            String user();

            /** Required. */
            String password();
        }
    }

    @ConfigProperties(prefix = "limits")
    class Limits {
        /** Only in the store. */
        public int most;

        @ConfigProperty(defaultValue = "1")
        public int least;
    }

    @Singleton
    class Shop {
        /** Only in the store. */
        @ConfigProperty(name = "shop.name")
        String name;

        /** Only in the store. */
        @ConfigProperty(name = "shop.tags")
        List<String> tags;

        /** Its deployed value refers to {@code shop.town}, which is only in the store. */
        @ConfigProperty(name = "shop.address")
        String address;

        /** Deployed. */
        @ConfigProperty(name = "shop.country")
        String country;

        @Inject
        Catalog catalog;

        @Inject
        Title title;

        @Inject
        Regions regions;

        @Inject
        @ConfigProperties
        Limits limits;
    }
}
