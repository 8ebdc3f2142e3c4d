package io.quarkiverse.raftconfig.deployment.trial;

import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusUnitTest;

class GrpcOnHttpServerTrialTest extends GrpcTrials {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = grpcApplication()
            .overrideConfigKey("quarkus.grpc.server.use-separate-server", "false");

    @Override
    int port() {
        return httpPort();
    }
}
