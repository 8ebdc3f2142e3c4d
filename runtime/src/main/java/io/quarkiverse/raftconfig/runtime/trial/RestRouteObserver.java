package io.quarkiverse.raftconfig.runtime.trial;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

import org.jboss.resteasy.reactive.common.model.ResourceClass;
import org.jboss.resteasy.reactive.server.core.ResteasyReactiveRequestContext;
import org.jboss.resteasy.reactive.server.model.HandlerChainCustomizer;
import org.jboss.resteasy.reactive.server.model.ServerResourceMethod;
import org.jboss.resteasy.reactive.server.spi.ServerRestHandler;

/** Names the route that Quarkus REST has matched. Only loaded in an application with that extension. */
public class RestRouteObserver implements HandlerChainCustomizer {

    /** The template as far as it is matched. A request for a sub-resource is matched in several steps. */
    private static final String MATCHED = RestRouteObserver.class.getName();
    /** If a sub-resource contains itself, the client chooses the number of steps. */
    private static final int LENGTH_MAX = 120;
    /** The expression of a variable may have braces of its own, as in {@code {year: \d{4}}}. */
    private static final Pattern VARIABLE = Pattern.compile("\\{\\s*([\\w.-]+)(?:[^{}]|\\{[^{}]*})*}");

    @Override
    public List<ServerRestHandler> handlers(Phase phase, ResourceClass resource, ServerResourceMethod method) {
        if (phase != Phase.AFTER_MATCH) {
            return List.of();
        }
        String declared = "/" + Objects.requireNonNullElse(resource.getPath(), "") + "/" + method.getPath();
        String template = VARIABLE.matcher(declared).replaceAll("{$1}").replaceAll("/+", "/").replaceFirst("/$", "");
        return List.of(context -> matched(context, template));
    }

    private static void matched(ResteasyReactiveRequestContext context, String template) {
        CountedRequest request = CountedRequest.current();
        if (request != null) {
            Object earlier = context.getProperty(MATCHED);
            String whole = Objects.requireNonNullElse(earlier, context.getDeployment().getPrefix()) + template;
            context.setProperty(MATCHED, whole);
            if (earlier == null || whole.length() <= LENGTH_MAX) {
                request.routed(CountedRequest.route(context.getMethod(), whole.isEmpty() ? "/" : whole));
            }
        }
    }
}
