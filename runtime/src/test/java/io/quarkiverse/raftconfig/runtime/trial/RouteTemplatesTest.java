package io.quarkiverse.raftconfig.runtime.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteTemplatesTest {
    private final RouteTemplates templates = new RouteTemplates(List.of("/", "/orders/{id}", "/orders/new", "/a.b",
            "/years/{ year : \\d{4} }/{rest:.*}", "/carts/{id}{...:(?:/.*)?}", "/broken/{x:(}"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET    | /                 | GET /
            GET    | /orders/canary    | GET /orders/{id}
            PUT    | /orders/canary/   | PUT /orders/{id}
            GET    | /orders/new       | GET /orders/new
            GET    | /years/2027/a/b   | GET /years/{year}/{rest}
            GET    | /carts/1/items/2  | GET /carts/{id}{...}
            GET    | /years/canary/a   | other paths
            GET    | /orders/1/canary  | other paths
            GET    | /aXb              | other paths
            CANARY | /orders/new       | other paths
            """)
    void aRouteHasNothingThatItsClientHasChosen(String method, String path, String route) {
        assertThat(RouteTemplates.route(method, templates.matching(path))).isEqualTo(route);
    }
}
