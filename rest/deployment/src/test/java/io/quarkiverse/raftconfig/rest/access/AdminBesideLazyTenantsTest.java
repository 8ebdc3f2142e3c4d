package io.quarkiverse.raftconfig.rest.access;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusUnitTest;

/** Quarkus logs in a request only when something asks for its user. */
@Tag("applications")
class AdminBesideLazyTenantsTest extends AdminBesideTenants {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = application().overrideConfigKey("quarkus.http.auth.proactive", "false");
}
