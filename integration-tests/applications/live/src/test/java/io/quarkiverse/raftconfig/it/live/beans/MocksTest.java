package io.quarkiverse.raftconfig.it.live.beans;

import static io.quarkiverse.raftconfig.it.live.LiveApplication.API;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.inject.Inject;

import org.junit.jupiter.api.Test;
import org.mockito.Mockito;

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

        API.set("drawer.opening", "1ms");
        updates.catchUp().join();

        assertThat(drawer.openingMillis()).isEqualTo("mocked");
        API.removeAll("drawer.");
    }
}
