package io.quarkiverse.raftconfig.deployment.trial;

import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusUnitTest;

class GrpcOnOwnServerTrialTest extends GrpcTrials {
    private static final String PORT = "quarkus.grpc.server.test-port";

    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = grpcApplication()
            .overrideConfigKey("quarkus.grpc.server.use-separate-server", "true")
            .overrideConfigKey("quarkus.grpc.server.host", "127.0.0.1").overrideConfigKey(PORT, "0");

    @Override
    int port() {
        return ConfigProvider.getConfig().getValue(PORT, Integer.class);
    }
}
