package io.quarkiverse.raftconfig.rest.access;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.quarkus.test.QuarkusUnitTest;

/** Quarkus logs in each request before it looks for a route. */
@Tag("slow")
class AdminBesideTenantsTest extends AdminBesideTenants {
    @RegisterExtension
    static final QuarkusUnitTest APPLICATION = application();
}
