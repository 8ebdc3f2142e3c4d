package io.quarkiverse.raftconfig.it.twins.scoped;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;

import org.eclipse.microprofile.config.inject.ConfigProperty;

import io.quarkiverse.raftconfig.it.twins.Report;
import io.quarkiverse.raftconfig.it.twins.Shapes;

/** A filter that copies a value before the node starts. Without the extension, it would get each value. */
@Singleton
class EarlyBeans implements Shapes {
    @Inject
    SealSettings settings;
    @Inject
    Seal seal;

    @Override
    public void behavior(Report report) {
        report.add("scoped.seal", () -> settings.text() + " and " + seal.text);
    }

    @ApplicationScoped
    static class SealSettings {
        @ConfigProperty(name = "scoped.seal", defaultValue = "main")
        String text;

        String text() {
            return text;
        }
    }

    @Provider
    public static class Seal implements ContainerResponseFilter {
        final String text;

        Seal(SealSettings settings) {
            text = settings.text();
        }

        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            response.getHeaders().putSingle("Seal", text);
        }
    }
}
