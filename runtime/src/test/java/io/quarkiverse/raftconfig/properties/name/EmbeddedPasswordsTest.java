package io.quarkiverse.raftconfig.properties.name;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Passwords in URLs and connection strings. */
class EmbeddedPasswordsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = { "postgresql://ann:X@db:5432/shop | postgresql://ann:secret@db:5432/shop",
            "mongodb://ann:X@X:X@a:1,b:2/shop?w=1 | mongodb://ann:secret@a:1,b:2/shop?w=1",
            "postgresql://ann@srv:X@db/shop | postgresql://ann@srv:secret@db/shop",
            "jdbc:mysql://ann:X;X?X@db/shop | jdbc:mysql://ann:secret@db/shop",
            "jdbc:h2:mem:a; PASSWORD=X | jdbc:h2:mem:a; PASSWORD=secret",
            "jdbc:h2:mem:a;PASSWORD=&X | jdbc:h2:mem:a;PASSWORD=secret&X",
            "redis://:X@cache:6379 | redis://:secret@cache:6379",
            "jdbc:postgresql://db/shop?user=ann&password=X&a=b | jdbc:postgresql://db/shop?user=ann&password=secret&a=b",
            "jdbc:sqlserver://db;user=ann;Password={X;X};a=b | jdbc:sqlserver://db;user=ann;Password=secret;a=b",
            "jdbc:db2://db:50000/shop:password=X; | jdbc:db2://db:50000/shop:password=secret;",
            "jdbc:mysql://(host=db,password=X)/shop | jdbc:mysql://(host=db,password=secret)/shop",
            "jdbc:oracle:thin:ann/X@//db:1521/shop | jdbc:oracle:thin:ann/secret@//db:1521/shop",
            "ann:X@tcp(db:3306)/shop | ann:secret@tcp(db:3306)/shop",
            "amqp://ann:1;X@broker | amqp://ann:secret@broker",
            "https://ghp_XXXXXXXXXXXXXXXX@github.com/acme/shop.git | https://secret@github.com/acme/shop.git",
            "AWS_SESSION_TOKEN:X | AWS_SESSION_TOKEN:secret",
            "https://otel:4317/v1?api_key=X | https://otel:4317/v1?api_key=secret" })
    void aPasswordIsFoundAndReplaced(String value, String replaced) {
        assertThat(EmbeddedPasswords.areIn(value)).isTrue();
        assertThat(EmbeddedPasswords.replaced(value)).isEqualTo(replaced);
    }

    @ParameterizedTest
    @ValueSource(strings = { "jdbc:postgresql://db:5432/shop?user=ann@acme", "postgresql://ann@db:5432/shop",
            "jdbc:oracle:thin:@//db:1521/shop", "kafka-1:9092,kafka-2:9092", "mailto:ann@acme.example",
            "jdbc:sqlserver://db:1433;user=ann@acme", "mongodb://a:1,b:2/shop?appName=a@b", "https://ann@git.example/shop.git",
            "https://social.example:8443/@ann", "jdbc:h2:mem:a;DB_CLOSE_DELAY=-1" })
    void otherValuesHaveNone(String value) {
        assertThat(EmbeddedPasswords.areIn(value)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = { "//:", "//a", ";pwd={", ";   ", ":thin:", "//:1;", "a:", "http://" })
    @Timeout(60)
    void aLongValueDoesNotTakeMinutes(String piece) {
        assertThat(EmbeddedPasswords.replaced("@" + piece.repeat(100_000))).startsWith("@");
    }

    @Test
    void namesThatEarlierVersionsCouldStoreStayReadable() {
        String url = "https://ann:X@bank";

        assertThat(NameRules.DEFAULTS.isSecret("%orders.quarkus.datasource.reactive.url", url)).isTrue();
        assertThat(NameRules.DEFAULTS.isSecret("%orders.quarkus.otel.exporter.otlp.traces.headers")).isTrue();
        assertThat(NameRules.DEFAULTS.isSecret("%orders.quarkus.rest-client.bank.url", url)).isFalse();
        assertThat(NameRules.DEFAULTS.isSecret("%orders.bank.url", url)).isFalse();
    }
}
