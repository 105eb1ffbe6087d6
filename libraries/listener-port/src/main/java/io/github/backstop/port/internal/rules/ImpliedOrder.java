// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.rules;

import io.github.backstop.port.internal.poison.PoisonPolicy;
import io.github.backstop.port.settings.PortProperties;
import io.github.backstop.port.settings.PortSettings;
import io.github.backstop.port.settings.SettingSource;
import java.util.Optional;

/** What it costs that a port waits as a whole, although nobody has asked it to keep the order. */
public record ImpliedOrder(String cost, String remedy) {

    /** @param passes whether the port's consumer could let other messages pass one that waits */
    public static Optional<ImpliedOrder> of(PortSettings settings, PoisonPolicy policy, boolean passes) {
        if (policy.mode() != PoisonPolicy.Mode.ORDERED
                || settings.source(PortProperties.KEEP_ORDER) != SettingSource.DEFAULT) {
            return Optional.empty();
        }
        String why = passes ? "with one session the port keeps the order"
                : "on a topic or behind a wrapped adapter no message can pass one that waits";
        return Optional.of(new ImpliedOrder(why + ", so each poison message holds up all others for at least "
                + settings.retryFor().toSeconds() + " s (retryFor), and these waits add up",
                shorterWait(passes) + (passes ? ", or keepOrder=true if the order matters" : "")));
    }

    /** Names a setting that such a port accepts, with which the others wait less. */
    public static String shorterWait(boolean passes) {
        return passes ? "set keepOrder=false to let them pass" : "set a lower retryFor to shorten their wait";
    }
}
