package io.quarkiverse.raftconfig.runtime.trial;

import static io.quarkiverse.raftconfig.fleet.trials.RequestComparison.NO_OUTCOME;

import jakarta.enterprise.inject.spi.Prioritized;
import jakarta.inject.Singleton;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.quarkus.grpc.GlobalInterceptor;

/** Reports gRPC calls to the {@link RequestFailureProbe}. Only loaded in an application with that extension. */
@Singleton
@GlobalInterceptor
public class GrpcCallObserver implements ServerInterceptor, Prioritized {

    /** The package of the services for health checks and reflection. */
    private static final String NOT_OF_APPLICATION = "grpc.";
    private static final Metadata.Key<String> USER_AGENT = Metadata.Key.of("user-agent", Metadata.ASCII_STRING_MARSHALLER);

    private final RequestFailureProbe probe;

    GrpcCallObserver(RequestFailureProbe probe) {
        this.probe = probe;
    }

    /** The first, so that it sees the status that other interceptors make of an exception. */
    @Override
    public int getPriority() {
        return Integer.MAX_VALUE;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        MethodDescriptor<Q, A> method = call.getMethodDescriptor();
        CountedRequest request = !probe.isCounting() || method.getFullMethodName().startsWith(NOT_OF_APPLICATION) ? null
                : probe.began("gRPC " + method.getFullMethodName(), headers.get(USER_AGENT));
        if (request == null) {
            return next.startCall(call, headers);
        } else if (method.getType() != MethodDescriptor.MethodType.UNARY) {
            // A stream may be silent for any time without hanging.
            request.responded(NO_OUTCOME);
        }
        try {
            return new CountedListener<>(next.startCall(new CountedCall<>(call, request), headers), request);
        } catch (RuntimeException e) {
            request.ended(CountedRequest.FAILED);
            throw e;
        }
    }

    /** By the mapping to HTTP in {@code google/rpc/code.proto}, as far as a trial distinguishes the statuses. */
    private static int httpStatus(Status status) {
        return switch (status.getCode()) {
            case OK -> CountedRequest.SUCCEEDED;
            case UNAUTHENTICATED -> 401;
            case NOT_FOUND -> 404;
            case CANCELLED, INVALID_ARGUMENT, ALREADY_EXISTS, PERMISSION_DENIED, RESOURCE_EXHAUSTED, FAILED_PRECONDITION,
                    ABORTED, OUT_OF_RANGE ->
                CountedRequest.REFUSED;
            case UNKNOWN, DEADLINE_EXCEEDED, UNIMPLEMENTED, INTERNAL, UNAVAILABLE, DATA_LOSS -> CountedRequest.FAILED;
        };
    }

    private static final class CountedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final CountedRequest request;
        private volatile boolean lacksResponse;

        CountedCall(ServerCall<Q, A> call, CountedRequest request) {
            super(call);
            this.request = request;
            this.lacksResponse = call.getMethodDescriptor().getType().serverSendsOneMessage();
        }

        @Override
        public void sendMessage(A message) {
            lacksResponse = false;
            super.sendMessage(message);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            int outcome = status.isOk() && lacksResponse ? CountedRequest.FAILED : httpStatus(status);
            request.ended(isCancelled() ? NO_OUTCOME : outcome);
            super.close(status, trailers);
        }
    }

    private static final class CountedListener<Q> extends SimpleForwardingServerCallListener<Q> {
        private final CountedRequest request;

        CountedListener(ServerCall.Listener<Q> listener, CountedRequest request) {
            super(listener);
            this.request = request;
        }

        @Override
        public void onCancel() {
            request.ended(NO_OUTCOME);
            super.onCancel();
        }

        /** Only has an effect if the transport has closed the call itself, after an exception. */
        @Override
        public void onComplete() {
            request.ended(CountedRequest.FAILED);
            super.onComplete();
        }
    }
}
