package io.quarkiverse.raftconfig.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The variables choose a proxy as they do for curl, and in the same way for the command and for the store. */
class HttpProxyTest {

    @ParameterizedTest
    @CsvFileSource(files = "src/test/resources/proxies.csv", delimiter = '|')
    void theVariablesChooseTheProxy(URI target, String variables, String expected, @Nullable String login) {
        Map<String, String> environment = Stream.of(variables.split(";")).map(it -> it.split("=", 2))
                .collect(Collectors.toMap(it -> it[0], it -> it[1]));

        if (expected.equals("invalid")) {
            assertThatIllegalArgumentException().isThrownBy(() -> HttpProxy.select(target, environment))
                    .withMessageContaining("https_proxy must have the form").withMessageNotContaining("canary");
            return;
        }
        HttpProxy proxy = HttpProxy.of(target, environment);

        assertThat(HttpProxy.select(target, environment).address() instanceof InetSocketAddress it
                ? it.getHostString() + ":" + it.getPort()
                : "none").isEqualTo(expected);
        assertThat(proxy == null ? null : proxy.login()).isEqualTo(login);
        assertThat(String.valueOf(proxy)).doesNotContain("canary");
    }
}
