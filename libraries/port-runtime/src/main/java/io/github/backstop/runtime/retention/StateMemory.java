// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retention;

import java.io.IOException;
import java.util.Optional;

/** Where it is kept how a port was left. Only the methods that declare it may throw. */
public interface StateMemory {
    /** Nothing is kept. */
    StateMemory NONE = new StateMemory() {
        @Override
        public Optional<LeftState> recall() {
            return Optional.empty();
        }

        @Override
        public void remember(LeftState left) { }
    };

    /** Returns what the log says about a failure of {@link #read}, whose own message quotes no other exception. */
    static String explain(IOException unreadable) {
        return unreadable.getMessage() + (unreadable.getCause() == null ? "" : ": " + unreadable.getCause());
    }

    /** Empty if nothing was kept, or it cannot be read. */
    Optional<LeftState> recall();

    void remember(LeftState left);

    /** As {@link #recall}, but throws if something was kept and cannot be read. */
    default Optional<LeftState> read() throws IOException {
        return recall();
    }

    /** As {@link #remember}, but throws if the state was not saved. */
    default void write(LeftState left) throws IOException {
        remember(left);
    }

    /** Removes what was kept, because the port has started. A memory that cannot remove anything keeps the start. */
    default void clear(LeftState start) throws IOException {
        write(start);
    }
}
