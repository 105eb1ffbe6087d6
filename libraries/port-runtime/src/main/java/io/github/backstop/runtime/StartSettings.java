// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.SettingInForce;
import io.github.backstop.common.property.SettingSource;
import io.github.backstop.port.config.PortProperties;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.management.SavedSettings;
import io.github.backstop.port.rules.DestinationFacts;
import io.github.backstop.port.rules.Fact;
import io.github.backstop.port.rules.SettingsDecision;
import io.github.backstop.port.verdict.PortMode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a port remembers to decide its settings: the facts of its destination, and which saved values have worked or
 * failed. All values here are as they were saved; {@link #decide} leaves out what cannot work. Only the port's serial
 * work and a takeover change them, and any thread may read.
 */
final class StartSettings {

    /** Saved values with which a consumer did not open. */
    private record Failed(PortSettings values, Sentence why) { }

    final SettingsStore store;
    /** The lines that the latest start has logged about its settings. */
    final Set<String> warnings = new CopyOnWriteArraySet<>();
    private final Supplier<PortSettings> source;
    private final java.util.function.Consumer<Sentence> warn;

    private volatile DestinationFacts facts; // changed under the port's lock
    private volatile PortSettings inForce; // null before the first start
    /** The values that have worked last, and those that a standby has had since. The latest come first. */
    private volatile List<PortSettings> opened = List.of();
    private volatile Optional<Failed> failed = Optional.empty();
    private volatile String problem = "";

    /** @param warn is told, outside the port's lock, of each new reason for doing without the saved values */
    StartSettings(ListenerPortBuilder builder, Members members, java.util.function.Consumer<Sentence> warn) {
        source = builder.settings;
        store = builder.store;
        facts = builder.kind.filter(kind -> !kind.isWrapped()).map(DestinationFacts::of)
                .orElse(DestinationFacts.of(builder.kind, members::access));
        this.warn = warn;
    }

    DestinationFacts facts() {
        return facts;
    }

    void learn(Fact fact) {
        facts = facts.with(fact);
    }

    void renewFacts() {
        facts = facts.renewed();
    }

    SettingsDecision decide(PortSettings values) {
        return SettingsDecision.of(values, facts);
    }

    /**
     * Returns the saved values, or those in force if the saved ones are known not to work.
     *
     * @param stopped a stopped port never starts on older values
     */
    PortSettings read(boolean stopped) {
        warnings.clear();
        if (stopped || store.reader().isEmpty()) {
            opened = List.of();
            failed = Optional.empty();
            problem = "";
            return source.get();
        }
        try {
            PortSettings saved = source.get();
            if (failed.filter(last -> !areSame(last.values(), saved)).isPresent()) {
                tryAgain();
            }
            note(areSame(saved, inForce) ? Sentence.of("") : obstacle(saved, facts));
            return problem.isEmpty() ? saved : inForce;
        } catch (InvalidPropertyException invalid) {
            note(invalid.sentence());
            return inForce;
        }
    }

    private void note(Sentence found) {
        if (!found.whole().isEmpty() && !found.whole().equals(problem)) {
            warn.accept(found);
        }
        problem = found.whole();
    }

    private Sentence obstacle(PortSettings saved, DestinationFacts known) {
        return SettingsDecision.of(saved, known).refusal().map(InvalidPropertyException::sentence)
                .or(() -> failed.filter(last -> areSame(last.values(), saved)).map(Failed::why))
                .orElse(Sentence.of(""));
    }

    /** Returns why the latest start did without the saved values, or an empty string. */
    String problem() {
        return problem;
    }

    PortSettings inForce() {
        return inForce;
    }

    void putInForce(PortSettings values) {
        inForce = values;
    }

    /**
     * A consumer has opened with the values in force. Call it under the port's lock.
     *
     * @param proven false for a standby, which has not tried them on its queue
     */
    void haveOpened(boolean proven) {
        opened = Stream.concat(Stream.of(inForce),
                opened.stream().filter(earlier -> !proven && !areSame(earlier, inForce))).toList();
    }

    /** Returns the values to go back to from these: the latest, unless the facts refuse them and allow older ones. */
    Optional<PortSettings> before(PortSettings values) {
        List<PortSettings> others = opened.stream().filter(earlier -> !areSame(earlier, values)).toList();
        return others.stream().filter(earlier -> decide(earlier).refusal().isEmpty()).findFirst()
                .or(() -> others.stream().findFirst());
    }

    /** Reconnections do without these values, until {@link #tryAgain}. */
    void skip(PortSettings values, Sentence why) {
        failed = Optional.of(new Failed(values, why));
        note(why);
    }

    /** Somebody asks for the saved values, and may have removed the obstacle. Any thread may call it. */
    void tryAgain() {
        failed = Optional.empty();
    }

    SavedSettings compare(Optional<PortSettings> saved, PortMode mode, DestinationFacts known, SettingsStore source) {
        if (saved.isEmpty() || inForce == null) {
            return source.saved(List.of(), "");
        }
        Map<String, String> shown = mode.asMap();
        Map<String, String> before = given(inForce);
        Map<String, String> now = given(saved.get());
        return source.saved(saved.get().inForce().stream()
                .filter(one -> !Objects.equals(before.get(one.name()), now.get(one.name()))
                        && (!one.value().equals(shown.get(one.name())) || sourceMatters(one.name(), mode)))
                .map(one -> new SavedSettings.SavedValue(one.name(), one.value(), shown.get(one.name()), one.unit()))
                .toList(), obstacle(saved.get(), known).plain());
    }

    /** Returns whether it makes a difference that a value is set, even to what the port has anyway. */
    private static boolean sourceMatters(String name, PortMode mode) {
        return name.equals(PortProperties.KEEP_ORDER.name()) || mode.settings().leftOut().containsKey(name);
    }

    private static boolean areSame(PortSettings one, PortSettings other) {
        return given(one).equals(given(other));
    }

    /** All other values follow from these. */
    private static Map<String, String> given(PortSettings settings) {
        return settings.inForce().stream()
                .filter(one -> one.source() != SettingSource.DEFAULT && one.source() != SettingSource.PROFILE)
                .collect(Collectors.toMap(SettingInForce::name, SettingInForce::value));
    }
}
