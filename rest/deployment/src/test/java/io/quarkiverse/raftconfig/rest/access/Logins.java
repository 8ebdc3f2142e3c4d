package io.quarkiverse.raftconfig.rest.access;

import java.util.List;
import java.util.Map;

import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;

/** Users for the application of a test. */
public final class Logins {
    private Logins() {
    }

    /** @param users their roles by name. The name is also the password */
    public static QuarkusUnitTest required(QuarkusUnitTest application, Map<String, String> users) {
        application
                .setForcedDependencies(
                        List.of(Dependency.of("io.quarkus", "quarkus-elytron-security-properties-file", Version.getVersion())))
                .overrideConfigKey("quarkus.raft-config.rest.security", "required")
                .overrideConfigKey("quarkus.http.auth.basic", "true")
                .overrideConfigKey("quarkus.security.users.embedded.enabled", "true")
                .overrideConfigKey("quarkus.security.users.embedded.plain-text", "true");
        users.forEach((name, role) -> application.overrideConfigKey("quarkus.security.users.embedded.users." + name, name)
                .overrideConfigKey("quarkus.security.users.embedded.roles." + name, role));
        return application;
    }
}
