package io.quarkiverse.raftconfig.deployment.schema;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import jakarta.enterprise.context.RequestScoped;

import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.DotName;
import org.jboss.jandex.IndexView;

import io.quarkiverse.raftconfig.runtime.schema.DeclarationTrait;
import io.quarkiverse.raftconfig.runtime.schema.PropertyDeclaration;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;

/**
 * The settings of REST clients that replicated properties can have: {@code org.acme.Bank/mp-rest/readTimeout}. Quarkus converts
 * them when it starts, as a part of its own configuration.
 */
public final class RestClientDeclarations {
    public static final DotName REGISTERED = DotName
            .createSimple("org.eclipse.microprofile.rest.client.inject.RegisterRestClient");
    /** As in {@code RestClientsConfig} of Quarkus. Other settings are protected, or fixed by the build. */
    private static final Map<String, ValueType> SETTINGS = Map.of(
            "url", ValueType.of(URI.class),
            "uri", ValueType.of(URI.class),
            "connectTimeout", ValueType.of(Long.class),
            "readTimeout", ValueType.of(Long.class),
            "followRedirects", ValueType.of(Boolean.class),
            "queryParamStyle", ValueType.of("org.eclipse.microprofile.rest.client.ext.QueryParamStyle"));

    private RestClientDeclarations() {
    }

    /** By the name of each interface with {@code @RegisterRestClient}, and by its {@code configKey}. */
    static List<PropertyDeclaration> in(IndexView index, ValidationPhaseBuildItem beans) {
        List<PropertyDeclaration> live = RestClientNamesProcessor.clients(RequestScoped.class, beans, index)
                .flatMap(client -> client.addresses().map(it -> addressOfEachRequest(it, client.type()))).toList();
        List<PropertyDeclaration> declarations = new ArrayList<>();
        for (AnnotationInstance client : index.getAnnotations(REGISTERED)) {
            if (client.target().kind() == AnnotationTarget.Kind.CLASS) {
                String type = client.target().asClass().name().toString();
                AnnotationValue key = client.value("configKey");
                Stream.of(type, key == null ? "" : key.asString()).filter(it -> !it.isEmpty()).distinct()
                        .forEach(name -> SETTINGS.forEach((setting, value) -> declarations.add(
                                new PropertyDeclaration(name + "/mp-rest/" + setting, value, true, false, type,
                                        "@RegisterRestClient",
                                        false, null, List.of()))));
            }
        }
        declarations.removeIf(plain -> live.stream()
                .anyMatch(it -> it.name().equals(plain.name()) && it.declaredIn().equals(plain.declaredIn())));
        declarations.addAll(live);
        return declarations;
    }

    /**
     * Quarkus builds a {@code @RequestScoped} client for each request. It reads the address again for that, under all of its
     * names, but no other setting. The names below {@code quarkus.} stay protected: they are declared for what they refer to,
     * and for an operator who permits them.
     */
    private static PropertyDeclaration addressOfEachRequest(String name, String type) {
        PropertyDeclaration address = new PropertyDeclaration(name, ValueType.of(URI.class), true, true, type,
                "@RegisterRestClient", false,
                null, List.of());
        return name.endsWith("/url") || name.endsWith("/uri") ? address : address.with(DeclarationTrait.OTHER_NAME);
    }
}
