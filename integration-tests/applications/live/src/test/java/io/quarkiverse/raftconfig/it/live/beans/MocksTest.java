package io.quarkiverse.raftconfig.it.live.beans;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Inject;

import org.junit.jupiter.api.Test;
import org.mockito.Mockito;

import io.quarkiverse.raftconfig.it.live.Api;
import io.quarkiverse.raftconfig.runtime.live.ReloadScheduler;
import io.quarkus.test.InjectMock;
import io.quarkus.test.junit.QuarkusTest;

/** A mock replaces a live bean, also across a change. */
@QuarkusTest
@SuppressWarnings("NullAway.Init") // Quarkus sets the fields.
class MocksTest {
    @InjectMock
    Drawer mock;
    @Inject
    Drawer drawer;
    @Inject
    ReloadScheduler updates;

    @Test
    void aMockOutlastsAChange() {
        Mockito.when(mock.openingMillis()).thenReturn("mocked");

        Api.set("drawer.opening", "1ms");
        updates.catchUp().join();

        assertThat(drawer.openingMillis()).isEqualTo("mocked");
        Api.removeAll("drawer.");
    }
}
