// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

/** Learns which messages one command takes off their queue. Neither method may make the command fail. */
public interface Departures extends AutoCloseable {
    Departures UNTOLD = new Departures() {
        @Override
        public void add(Departure departure) {
        }

        @Override
        public void close() {
        }
    };

    void add(Departure departure);

    @Override
    void close();
}
