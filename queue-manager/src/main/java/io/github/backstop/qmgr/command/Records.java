// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.command;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** SET AUTHREC and SET CHLAUTH: records that are kept by their keys, shown, and followed by those who check them. */
public final class Records implements RowSource {

    private final List<String> keys;
    private final RecordChange change;
    private final Function<Map<String, String>, Row> shown;
    private final Map<String, Map<String, String>> records = new LinkedHashMap<>();
    /** The same records by the first two words of their keys. A command changes one such group, and sees no other. */
    private final Map<String, Map<String, Map<String, String>>> groups = new HashMap<>();
    /** The result of {@link #all}; null after a change. */
    private List<Map<String, String>> snapshot;
    private final Set<Thread> inScript = new HashSet<>();
    private boolean followersBehind;

    private final List<Consumer<List<Map<String, String>>>> followers = new ArrayList<>();
    private final List<BiConsumer<Map<String, String>, Boolean>> listeners = new ArrayList<>();

    /**
     * @param keys   words whose values tell records apart; the first is the name that DISPLAY selects by
     * @param change what setting a record does
     * @param shown  a record as DISPLAY shows it
     */
    Records(List<String> keys, RecordChange change, Function<Map<String, String>, Row> shown) {
        this.keys = keys;
        this.change = change;
        this.shown = shown;
    }

    /** Tells of all records, by their words, now and after each change or {@linkplain #inScript script}. */
    public synchronized void follow(Consumer<List<Map<String, String>>> follower) {
        followers.add(follower);
        follower.accept(all());
    }

    /**
     * Tells of each record that is set (true) or removed (false) from now on, at a cost that does not grow with their
     * number. Only for authority records: a command for channel rules can change several.
     */
    public synchronized void onChange(BiConsumer<Map<String, String>, Boolean> listener) {
        listeners.add(listener);
    }

    /** All records by their words, oldest first. Returns the same list until a record changes. */
    public synchronized List<Map<String, String>> all() {
        if (snapshot == null) {
            snapshot = records.values().stream()
                    .map(record -> Collections.unmodifiableMap(new LinkedHashMap<>(record))).toList();
        }
        return snapshot;
    }

    /** Runs a script. Followers get all records at once, so they are told of its changes only when it ends. */
    void inScript(Runnable script) {
        synchronized (this) {
            inScript.add(Thread.currentThread());
        }
        try {
            script.run();
        } finally {
            synchronized (this) {
                inScript.remove(Thread.currentThread());
                tellFollowers();
            }
        }
    }

    private void tellFollowers() {
        if (followersBehind) {
            followers.forEach(follower -> follower.accept(all()));
            followersBehind = false;
        }
    }

    private Map<String, Map<String, String>> group(Map<String, String> values) {
        return groups.computeIfAbsent(groupName(values), name -> new LinkedHashMap<>());
    }

    private String groupName(Map<String, String> values) {
        return values.getOrDefault(keys.get(0), "") + '\n' + values.getOrDefault(keys.get(1), "");
    }

    /** Takes up records that were kept, by their words. */
    synchronized void restore(List<Map<String, String>> kept) {
        for (Map<String, String> each : kept) {
            Map<String, String> record = new LinkedHashMap<>(each);
            records.put(key(record), record);
            group(record).put(key(record), record);
        }
        snapshot = null;
        followers.forEach(follower -> follower.accept(all()));
    }

    String key(Map<String, String> values) {
        StringBuilder key = new StringBuilder();
        keys.forEach(word -> key.append(values.getOrDefault(word, "")).append('\n'));
        return key.toString();
    }

    synchronized boolean has(Map<String, String> values) {
        return records.containsKey(key(values));
    }

    /** @throws CommandException when it cannot be done */
    @SuppressWarnings("ReferenceEquality")
    synchronized void set(Map<String, String> values) {
        String key = key(values);
        Map<String, Map<String, String>> group = group(values);
        List<String> affected = change.changesSeveral(values) ? List.copyOf(group.keySet()) : List.of(key);
        try {
            change.apply(group, key, values);
        } finally {
            if (group.isEmpty()) {
                groups.remove(groupName(values));
            }
        }
        for (String each : affected) {
            // A record that was changed in place keeps its position; one that was replaced becomes the newest.
            if (records.get(each) != group.get(each)) {
                records.remove(each);
                records.computeIfAbsent(each, group::get);
            }
        }
        snapshot = null;
        listeners.forEach(listener -> listener.accept(records.getOrDefault(key, values), records.containsKey(key)));
        followersBehind = true;
        if (!inScript.contains(Thread.currentThread())) {
            tellFollowers();
        }
    }

    @Override
    public synchronized List<Row> rows(NamePattern name) {
        List<Row> rows = new ArrayList<>();
        for (Map<String, String> record : records.values()) {
            if (name.matches(record.getOrDefault(keys.get(0), ""))) {
                rows.add(row(record));
            }
        }
        return rows;
    }

    Row row(Map<String, String> record) {
        return shown.apply(record);
    }
}
