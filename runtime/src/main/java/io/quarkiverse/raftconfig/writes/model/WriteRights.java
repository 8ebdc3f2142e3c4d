package io.quarkiverse.raftconfig.writes.model;

import java.util.Collection;

/**
 * The rights of a caller, as far as they depend on what a write turns out to do. A route checks the others before it reads the
 * request. The methods that require a right throw an exception if it is missing.
 */
public interface WriteRights {
    WriteRights ALL = new WriteRights() {
        @Override
        public boolean mayRead(String name) {
            return true;
        }

        @Override
        public void requireWrite(Collection<String> names) {
        }

        @Override
        public void requireAdmin(String what) {
        }
    };

    boolean mayRead(String name);

    void requireWrite(Collection<String> names);

    /** @param what the right is needed for */
    void requireAdmin(String what);
}
