// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.security;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What SET AUTHREC granted, ready to be looked up. Thread-safe. */
final class AuthorityRecords {

    private record Grant(Profile profile, Set<Authority> authorities) {

        boolean toCreate() {
            return authorities.contains(Authority.CRT);
        }
    }

    private record Holder(String type, Entity who) {
    }

    /** By holder and by the profile as it was written. Guarded by {@code this}. */
    private final Map<Holder, Map<String, Grant>> grants = new HashMap<>();

    /** @param records by the words of SET AUTHREC, with AUTHLIST for what is granted */
    synchronized void load(List<Map<String, String>> records) {
        grants.clear();
        records.forEach(record -> change(record, true));
    }

    synchronized void change(Map<String, String> record, boolean present) {
        String type = record.getOrDefault("OBJTYPE", "");
        String profile = record.getOrDefault("PROFILE", "");
        Holder holder = new Holder(type, record.containsKey("GROUP") ? Entity.group(record.get("GROUP"))
                : Entity.user(record.get("PRINCIPAL")));
        Map<String, Grant> held = grants.computeIfAbsent(holder, none -> new LinkedHashMap<>());
        if (!present) {
            held.remove(profile);
            grants.remove(holder, Map.of());
            return;
        }
        Set<Authority> authorities = EnumSet.noneOf(Authority.class);
        for (String word : record.getOrDefault("AUTHLIST", "").split(",")) {
            authorities.addAll(Authority.of(word));
        }
        // Dumps have a record '@class' beside 'self'. It is about creating, and must not hide the other.
        boolean ofQueueManager = type.equals(Access.QUEUE_MANAGER) && !profile.equalsIgnoreCase("@class");
        held.put(profile, new Grant(Profile.of(ofQueueManager ? "**" : profile), authorities));
    }

    /** Whether a user, or one of its groups, has an authority; of several profiles the most specific counts. */
    boolean grant(Authority authority, String type, String name, String user, Set<String> groups) {
        return of(type, name, Entity.user(user)).contains(authority)
                || groups.stream().anyMatch(group -> of(type, name, Entity.group(group)).contains(authority));
    }

    /** CRT of any profile is for all objects of the type. */
    boolean grantToCreate(String type, String user, Set<String> groups) {
        return toCreate(type, Entity.user(user))
                || groups.stream().anyMatch(group -> toCreate(type, Entity.group(group)));
    }

    private synchronized boolean toCreate(String type, Entity who) {
        return grants.getOrDefault(new Holder(type, who), Map.of()).values().stream().anyMatch(Grant::toCreate);
    }

    /** Whether any record is for a user or group. */
    synchronized boolean name(Entity who) {
        return grants.keySet().stream().anyMatch(holder -> holder.who().equals(who));
    }

    /** Whether any record has exactly this profile. */
    synchronized boolean has(String type, String profile) {
        return grants.entrySet().stream().filter(all -> all.getKey().type().equals(type))
                .flatMap(all -> all.getValue().values().stream())
                .anyMatch(grant -> grant.profile().text().equals(profile));
    }

    /** What is granted to one, without its groups. @param name of an object, or of a profile that there is */
    synchronized Set<Authority> of(String type, String name, Entity who) {
        Grant best = null;
        for (Grant grant : grants.getOrDefault(new Holder(type, who), Map.of()).values()) {
            boolean holds = grant.profile().text().equals(name)
                    || !Profile.isGeneric(name) && Profile.isGeneric(grant.profile().text())
                    && grant.profile().matches(name);
            if (holds && (best == null || grant.profile().before(best.profile()))) {
                best = grant;
            }
        }
        return best == null ? Set.of() : best.authorities();
    }
}
