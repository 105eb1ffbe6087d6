// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.server;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads and changes one server with that server's own command. It undoes nothing: the way back is another
 * {@link #read} and {@link #apply}, so both must work on whatever a failure or a kill has left.
 */
public interface ServerDriver {

    /** Returns the server's own directory, which also keeps the record of what was installed. */
    Path directory();

    boolean isRunning() throws IOException, InterruptedException, RefusedException;

    /** Returns the address of Backstop's console, with a slash at its end. */
    URI console() throws IOException, InterruptedException, RefusedException;

    /**
     * Returns those of these objects that the server has, the other objects of Backstop's adapter, and the other
     * applications that are known to use it. It leaves out the server's defaults, and changes nothing.
     *
     * @param known may have several forms of one object, with the file's first
     */
    List<ServerObject> read(List<ServerObject> known) throws IOException, InterruptedException, RefusedException;

    Interruption interruption(Change change);

    /** Refuses work that cannot succeed or would do harm. It changes nothing. */
    default void validate(Work work) throws IOException, InterruptedException, RefusedException {
    }

    /**
     * Returns when all is deployed. It gives the server a node id if that has none, and never changes one.
     *
     * @throws RefusedException if the server refuses a step, or an application does not start
     */
    void apply(Work work) throws IOException, InterruptedException, RefusedException;
}
