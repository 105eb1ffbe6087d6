// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.settings;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * Where an administrator saves a port's settings.
 *
 * @param reader       reads what is saved now and logs nothing; empty if that cannot change while the port exists
 * @param showsChanges whether the reader sees every saved change at once
 * @param howToChange  as in {@link SavedSettings}
 */
public record SettingsStore(Optional<Supplier<PortSettings>> reader, boolean showsChanges, String howToChange) {

    /** For a port that a program runs by itself. */
    public static final SettingsStore APPLICATION = new SettingsStore(Optional.empty(), false,
            "Change the settings in the application's configuration, then restart the application.");
}
