// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.explain;

import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.verdict.PortMode;
import java.util.List;
import java.util.Optional;

/** All in which the explanation of a port that counts failures differs from that of a port with retryFor. */
abstract class Outlook {

    final Situation situation;
    final PortSettings settings;
    final PortMode mode;
    final Endings endings;

    Outlook(Situation situation) {
        this.situation = situation;
        settings = situation.settings();
        mode = situation.mode();
        endings = new Endings(situation);
    }

    /** For a port that starts, and a message that a failure brings back. */
    abstract List<Round> retries();

    /** Tells of the deliveries in the first of those rounds. */
    abstract List<String> firstDeliveries(Round round);

    /** Tells what happens instead if other messages fail too. */
    abstract Optional<String> outage(Ending.Kind firstEnding);

    /** Warns of limits and places that keep the message from being moved. */
    abstract void warn(Warnings warnings);
}
