package io.quarkiverse.raftconfig.runtime.trial;

import org.eclipse.microprofile.graphql.GraphQLException;
import org.jspecify.annotations.Nullable;

import graphql.ErrorType;
import graphql.ExceptionWhileDataFetching;
import graphql.ExecutionInput;
import graphql.ExecutionResult;
import graphql.GraphQLContext;
import graphql.GraphQLError;
import graphql.schema.DataFetchingEnvironment;
import io.quarkus.security.UnauthorizedException;
import io.smallrye.graphql.api.Context;
import io.smallrye.graphql.spi.EventingService;

/**
 * Gives an HTTP request with a GraphQL operation its route and its outcome. An operation that reaches no method of the
 * application gets neither. Only SmallRye GraphQL loads this class, as a service.
 */
public class GraphQlObserver implements EventingService {

    /** The keys of the request in the context of an operation, before and after its first field. */
    private enum Stage {
        BEGUN,
        ROUTED
    }

    /** Null, because it needs no setting. */
    @Override
    public @Nullable String getConfigKey() {
        return null;
    }

    /** Later events may come on any thread. */
    @Override
    public void beforeExecute(Context context) {
        CountedRequest request = CountedRequest.current();
        if (request != null) {
            values(context).put(Stage.BEGUN, request);
        }
    }

    /** The first field is the route. Unlike the name of the operation or an alias, a client can't make it up. */
    @Override
    public void beforeDataFetch(Context context) {
        GraphQLContext values = context.unwrap(DataFetchingEnvironment.class).getGraphQlContext();
        CountedRequest request = values.get(Stage.BEGUN);
        if (request != null) {
            values.delete(Stage.BEGUN).put(Stage.ROUTED, request);
            request.routed("GraphQL " + context.getParentTypeName().orElse("") + "." + context.getFieldName());
        }
    }

    @Override
    public void afterExecute(Context context) {
        CountedRequest request = values(context).get(Stage.ROUTED);
        if (request != null) {
            request.setOutcomeInBody(context.unwrap(ExecutionResult.class).getErrors().stream()
                    .mapToInt(GraphQlObserver::httpStatus).max().orElse(CountedRequest.SUCCEEDED));
        }
    }

    private static GraphQLContext values(Context context) {
        return context.unwrap(ExecutionInput.class).getGraphQLContext();
    }

    private static int httpStatus(GraphQLError error) {
        Throwable cause = error instanceof ExceptionWhileDataFetching thrown ? thrown.getException() : null;
        if (cause instanceof UnauthorizedException) {
            return 401;
        }
        return error.getErrorType() == ErrorType.ValidationError || cause instanceof GraphQLException
                || cause instanceof SecurityException ? CountedRequest.REFUSED : CountedRequest.FAILED;
    }
}
