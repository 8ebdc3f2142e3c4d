package io.quarkiverse.raftconfig.runtime.trial;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;

/**
 * Names a route of RESTEasy Classic by its Java method, because that server does not reveal the template. Only loaded in an
 * application with that extension.
 */
public class ResteasyClassicRouteObserver implements DynamicFeature {

    /** Before the filters of the application, which may refuse requests. */
    private static final int PRIORITY = 0;

    @Override
    public void configure(ResourceInfo resource, FeatureContext feature) {
        feature.register(new Filter(resource.getResourceClass().getSimpleName() + "." + resource.getResourceMethod().getName()),
                PRIORITY);
    }

    private record Filter(String method) implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext context) {
            CountedRequest request = CountedRequest.current();
            if (request != null) {
                request.routed(CountedRequest.route(context.getMethod(), method));
            }
        }
    }
}
