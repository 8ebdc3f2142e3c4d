package io.quarkiverse.raftconfig.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.quarkiverse.raftconfig.it.Ports;

class PortsTest {
    /** Two random choices of so many ports nearly always overlap. */
    private static final int COUNT = 400;

    @Test
    void anotherJvmGetsOtherPorts() throws Exception {
        // given a copy of the class that shares no fields with this one
        URL[] classes = { Ports.class.getProtectionDomain().getCodeSource().getLocation() };
        try (URLClassLoader other = new URLClassLoader(classes, null)) {
            // when both choose ports on which nobody listens yet
            List<Integer> ours = Ports.free(COUNT);
            List<?> theirs = (List<?>) other.loadClass(Ports.class.getName()).getMethod("free", int.class).invoke(null, COUNT);

            // then no port was chosen twice
            assertThat(theirs).hasSize(COUNT).noneMatch(ours::contains);
        }
    }
}
