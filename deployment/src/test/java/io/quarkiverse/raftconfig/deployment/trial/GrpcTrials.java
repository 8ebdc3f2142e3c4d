package io.quarkiverse.raftconfig.deployment.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

import jakarta.inject.Inject;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.grpc.BindableService;
import io.grpc.CallOptions;
import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.quarkus.grpc.GrpcService;
import io.quarkus.test.QuarkusUnitTest;

/** A call counts by its gRPC status, because its HTTP status is always 200. */
@Tag("applications")
abstract class GrpcTrials extends TrialsWithTraffic {
    private ManagedChannel channel;

    static QuarkusUnitTest grpcApplication() {
        return application("quarkus-grpc", Shares.class, Text.class, Message.class);
    }

    abstract int port();

    /** Without Protocol Buffers, so that the build needs no {@code protoc}. */
    public static class Text implements MethodDescriptor.Marshaller<String> {
        static MethodDescriptor<String, String> method(String name) {
            return MethodDescriptor.newBuilder(new Text(), new Text()).setType(MethodDescriptor.MethodType.UNARY)
                    .setFullMethodName(name).build();
        }

        @Override
        public InputStream stream(String text) {
            return new Message(text.getBytes(StandardCharsets.ISO_8859_1));
        }

        @Override
        public String parse(InputStream bytes) {
            try {
                return new String(bytes.readAllBytes(), StandardCharsets.ISO_8859_1);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** The transport of Vert.x needs both interfaces. */
    public static class Message extends ByteArrayInputStream implements Drainable, KnownLength {
        Message(byte[] bytes) {
            super(bytes);
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            return (int) transferTo(target);
        }
    }

    @GrpcService
    public static class Shares implements BindableService {
        @Inject
        Divisor divisor;

        @Override
        public ServerServiceDefinition bindService() {
            return ServerServiceDefinition.builder("shop.Shares")
                    .addMethod(Text.method("shop.Shares/Get"), ServerCalls.asyncUnaryCall(this::get)).build();
        }

        private void get(String customer, StreamObserver<String> response) {
            if (customer.isEmpty()) {
                response.onError(Status.INVALID_ARGUMENT.asException());
            } else if (customer.equals("forgotten") && divisor.value.get() == 0) {
                response.onCompleted();
            } else {
                response.onNext(String.valueOf(divisor.share()));
                response.onCompleted();
            }
        }
    }

    @BeforeEach
    void openChannel() {
        channel = ManagedChannelBuilder.forAddress("127.0.0.1", port()).usePlaintext().build();
        assertThat(ClientCalls.blockingUnaryCall(channel, Text.method("shop.Shares/Get"), CallOptions.DEFAULT, "Ann"))
                .isEqualTo("50");
    }

    @AfterEach
    void closeChannel() {
        channel.shutdownNow();
    }

    @Test
    void aCallThatThrowsAnExceptionHasFailed() {
        traffic(number -> call("shop.Shares/Get", number % 10 == 0 ? "" : "canary"));

        assertThatFailuresAreFoundOn("gRPC shop.Shares/Get");
    }

    @Test
    void soHasOneThatEndsWithoutItsResponse() {
        traffic(number -> call("shop.Shares/Get", "forgotten"));

        assertThatFailuresAreFoundOn("gRPC shop.Shares/Get");
    }

    @Test
    void theMistakesOfClientsDoNotFailAHarmlessValue() {
        traffic(number -> call("shop.Shares/Get", number % 10 == 0 ? "" : "canary"));

        assertThat(store.put(DIVISOR, "4", SHORT).value()).isEqualTo("4");
    }

    @Test
    void healthChecksAreNotTraffic() {
        assertThat(ClientCalls.blockingUnaryCall(channel, Text.method("grpc.health.v1.Health/Check"), CallOptions.DEFAULT, ""))
                .isNotEmpty();
        traffic(number -> call("grpc.health.v1.Health/Check", ""));

        assertThatNoRequestIsCounted();
    }

    private void call(String method, String message) {
        ClientCalls.asyncUnaryCall(channel.newCall(Text.method(method), CallOptions.DEFAULT), message, new StreamObserver<>() {
            @Override
            public void onNext(String response) {
            }

            @Override
            public void onError(Throwable failure) {
            }

            @Override
            public void onCompleted() {
            }
        });
    }
}
