package io.quarkiverse.raftconfig.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import jakarta.ws.rs.Path;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.rest.Route.Access;
import io.quarkiverse.raftconfig.rest.access.Rights.Right;
import io.quarkiverse.raftconfig.writes.rules.WriteLimits;

/** The table of routes. */
class RouteTest {
    @Test
    void eachMethodOfTheApiStatesItsAccess() {
        assertThat(Stream.of(ApiResource.class.getDeclaredMethods()).filter(it -> it.isAnnotationPresent(Path.class)))
                .isNotEmpty().allMatch(it -> it.isAnnotationPresent(Access.class));
    }

    @Test
    void findsTheRightAndTheLimitOfARequest() {
        assertThat(access("GET", "properties/a%2Fb").right()).isEqualTo(Right.READ);
        assertThat(access("HEAD", "backup/").right()).isEqualTo(Right.ADMIN);
        assertThat(access("POST", "import").body().bytesMax(WriteLimits.DEFAULTS)).isEqualTo(8 << 20);
        for (String none : List.of("", "properties/a/b", "backup/x", "BACKUP", "backup;x", "members/a/b", "*")) {
            assertThat(Route.find("GET", none)).as(none).isNull();
        }
        assertThat(Route.find("DELETE", "backup")).isNull();
    }

    @Test
    void saysHowToWriteASlashInAName() {
        assertThat(Route.notFound("properties/org.acme.Bank/mp-rest/url")).hasMessageContaining("encode / as %2F");
        assertThat(Route.notFound("property")).hasMessage("This API does not have this path");
    }

    private static Access access(String method, String path) {
        return Objects.requireNonNull(Route.find(method, path)).access();
    }
}
