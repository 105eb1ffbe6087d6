// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.management.SavedSettings;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Where an administrator saves a port's settings.
 *
 * @param reader       reads what is saved now and logs nothing; empty if that cannot change while the port exists
 * @param showsChanges whether the reader sees every saved change at once
 * @param howToChange  as in {@link SavedSettings}
 * @param dropped      as in {@link SavedSettings}
 */
public record SettingsStore(Optional<Supplier<PortSettings>> reader, BooleanSupplier showsChanges, String howToChange,
        Supplier<String> dropped) {

    /** For a port that a program runs by itself. */
    public static final SettingsStore APPLICATION = new SettingsStore(Optional.empty(), () -> false,
            "Change the settings in the application's configuration, then restart the application.");

    public SettingsStore(Optional<Supplier<PortSettings>> reader, BooleanSupplier showsChanges, String howToChange) {
        this(reader, showsChanges, howToChange, () -> "");
    }

    /** Describes settings that could be read. */
    public SavedSettings saved(List<SavedSettings.SavedValue> changes, String problem) {
        return new SavedSettings(changes, problem, howToChange, "", dropped.get());
    }

    /** Describes settings that the reader has refused. */
    public SavedSettings refused(InvalidPropertyException refusal) {
        return new SavedSettings(List.of(), refusal.sentence().plain(), howToChange,
                refusal.needsRestart() ? refusal.property() + "=" + refusal.value() : "", dropped.get());
    }
}
