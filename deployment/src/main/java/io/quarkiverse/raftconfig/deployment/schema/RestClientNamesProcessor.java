package io.quarkiverse.raftconfig.deployment.schema;

import java.lang.annotation.Annotation;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.IndexView;

import io.quarkiverse.raftconfig.ConfigScoped;
import io.quarkiverse.raftconfig.deployment.RaftConfigEnabled;
import io.quarkiverse.raftconfig.properties.name.ParsedName;
import io.quarkiverse.raftconfig.runtime.schema.ValueType;
import io.quarkiverse.raftconfig.runtime.settings.RaftConfigBuildTimeConfig;
import io.quarkus.arc.deployment.ValidationPhaseBuildItem;
import io.quarkus.deployment.annotations.BuildStep;
import io.quarkus.deployment.annotations.BuildSteps;
import io.quarkus.deployment.builditem.CombinedIndexBuildItem;

/** The names of the live settings of REST clients, as {@code AbstractRestClientConfigBuilder} of Quarkus has them. */
@BuildSteps(onlyIf = RaftConfigEnabled.class)
public final class RestClientNamesProcessor {

    private static final String PREFIX = "quarkus.rest-client.";
    private static final String MICROPROFILE = "/mp-rest/";

    /** Only of clients that have got the scope: others have another one, or are not injected. */
    @BuildStep
    List<SettingBuildItem> settings(RaftConfigBuildTimeConfig config, ValidationPhaseBuildItem beans,
            CombinedIndexBuildItem index) {
        if (!config.makesLive(RaftConfigBuildTimeConfig.Live.REST_CLIENTS)) {
            return List.of();
        }
        return clients(ConfigScoped.class, beans, index.getIndex()).flatMap(Client::settings).toList();
    }

    /** The interfaces of the injected clients that have {@code scope}. */
    static Stream<Client> clients(Class<? extends Annotation> scope, ValidationPhaseBuildItem beans, IndexView index) {
        return beans.getContext().beans().classBeans().withScope(scope).withQualifier(LiveRestClientsProcessor.REST_CLIENT)
                .stream().flatMap(bean -> bean.getImplClazz().interfaceNames().stream()).distinct()
                .map(index::getClassByName).filter(Objects::nonNull)
                .filter(it -> it.hasDeclaredAnnotation(RestClientDeclarations.REGISTERED)).map(Client::of);
    }

    /** @param key its {@code configKey}, or else the name of its interface */
    record Client(String type, String simpleName, String key) {

        static Client of(ClassInfo type) {
            AnnotationValue key = type.declaredAnnotation(RestClientDeclarations.REGISTERED).value("configKey");
            String name = type.name().toString();
            return new Client(name, type.simpleName(), key == null || key.asString().isEmpty() ? name : key.asString());
        }

        Stream<String> addresses() {
            // Quarkus looks for any setting after the name of the interface and /mp-rest/, not only for those of MicroProfile.
            return Stream.of(names("url", "url"), names("uri", "uri"), Stream.of(type + MICROPROFILE + "override-uri"))
                    .flatMap(it -> it).distinct();
        }

        Stream<SettingBuildItem> settings() {
            return Stream.of(setting("url", URI.class, List.of(), addresses()),
                    setting("connect-timeout", Long.class, List.of(PREFIX + "connect-timeout"),
                            names("connect-timeout", "connectTimeout")),
                    setting("read-timeout", Long.class, List.of(PREFIX + "read-timeout"), names("read-timeout", "readTimeout")),
                    setting("headers", String.class, List.of(PREFIX + "headers.*"),
                            ofQuarkus("headers.*")));
        }

        private SettingBuildItem setting(String member, Class<?> value, List<String> defaults, Stream<String> names) {
            return new SettingBuildItem(type, "@RegisterRestClient(" + member + ")", ValueType.of(value), true, names.toList(),
                    defaults);
        }

        private Stream<String> names(String ofQuarkus, String ofMicroProfile) {
            return Stream.concat(ofQuarkus(ofQuarkus), Stream.of(key, type).map(it -> it + MICROPROFILE + ofMicroProfile));
        }

        private Stream<String> ofQuarkus(String setting) {
            return Stream.of(key, type, simpleName).flatMap(it -> ParsedName.formsOf(it).stream())
                    .map(it -> PREFIX + it + "." + setting);
        }
    }
}
