// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.authority;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds out what the connected user may do with one queue or topic object, by opening it. That needs no administrative
 * authority. Each refusal is an entry in the queue manager's error log, so no open is repeated. Not thread safe.
 */
public final class AuthorityProbe {
    private static final Map<Authority, Integer> QUEUE_OPTIONS = Map.of(
            Authority.GET, CMQC.MQOO_INPUT_SHARED,
            Authority.BROWSE, CMQC.MQOO_BROWSE,
            Authority.PUT, CMQC.MQOO_OUTPUT,
            Authority.PASSID, CMQC.MQOO_OUTPUT | CMQC.MQOO_PASS_IDENTITY_CONTEXT,
            Authority.PASSALL, CMQC.MQOO_OUTPUT | CMQC.MQOO_PASS_ALL_CONTEXT,
            Authority.SETID, CMQC.MQOO_OUTPUT | CMQC.MQOO_SET_IDENTITY_CONTEXT,
            Authority.SETALL, CMQC.MQOO_OUTPUT | CMQC.MQOO_SET_ALL_CONTEXT,
            Authority.INQ, CMQC.MQOO_INQUIRE,
            Authority.SET, CMQC.MQOO_SET);
    private static final Map<Authority, Integer> TOPIC_OPTIONS = Map.of(
            Authority.PUB, CMQC.MQOO_OUTPUT,
            Authority.PASSID, CMQC.MQOO_OUTPUT | CMQC.MQOO_PASS_IDENTITY_CONTEXT,
            Authority.PASSALL, CMQC.MQOO_OUTPUT | CMQC.MQOO_PASS_ALL_CONTEXT,
            Authority.SETID, CMQC.MQOO_OUTPUT | CMQC.MQOO_SET_IDENTITY_CONTEXT,
            Authority.SETALL, CMQC.MQOO_OUTPUT | CMQC.MQOO_SET_ALL_CONTEXT,
            Authority.SUB, CMQC.MQSO_CREATE | CMQC.MQSO_MANAGED | CMQC.MQSO_NON_DURABLE
                    | CMQC.MQSO_NEW_PUBLICATIONS_ONLY);

    private final MQQueueManager manager;
    private final String name;
    private final String topicString;
    private final boolean topic;
    private final Map<Authority, Integer> options;
    private final Map<Authority, Integer> reasons = new EnumMap<>(Authority.class);

    public AuthorityProbe(MQQueueManager manager, Resource resource, String name) {
        this(manager, resource, name, "");
    }

    private AuthorityProbe(MQQueueManager manager, Resource resource, String name, String topicString) {
        this.manager = manager;
        this.name = name;
        this.topicString = topicString;
        topic = resource.objectType().equals("TOPIC");
        options = topic ? TOPIC_OPTIONS : QUEUE_OPTIONS;
    }

    /** For a topic whose object is not known. */
    public static AuthorityProbe ofTopicString(MQQueueManager manager, String topicString) {
        return new AuthorityProbe(manager, Resource.TOPIC, "", topicString);
    }

    /** Returns those that are refused. One that no open tests, such as RESUME, is never among them. */
    public Set<Authority> missing(Set<Authority> needed) {
        Set<Authority> missing = EnumSet.noneOf(Authority.class);
        needed.stream().filter(authority -> reason(authority) == CMQC.MQRC_NOT_AUTHORIZED).forEach(missing::add);
        return missing;
    }

    /**
     * Returns the authorities to grant: the needed ones, and all that the user has already. Only the most specific
     * profile applies, so a record for this name would otherwise take away what a generic profile gives.
     */
    public Set<Authority> toGrant(Set<Authority> needed) {
        Set<Authority> all = EnumSet.noneOf(Authority.class);
        all.addAll(needed);
        for (Authority authority : options.keySet()) {
            if (!all.contains(authority) && Set.of(CMQC.MQRC_NONE, CMQC.MQRC_OBJECT_IN_USE)
                    .contains(reason(authority))) {
                all.add(authority);
            }
        }
        return all;
    }

    /** Returns the reason code of an open that needs this authority. */
    public int reason(Authority authority) {
        return options.containsKey(authority) ? reasons.computeIfAbsent(authority, this::open) : CMQC.MQRC_NONE;
    }

    private int open(Authority authority) {
        int wanted = options.get(authority) | CMQC.MQOO_FAIL_IF_QUIESCING;
        try {
            if (topic) {
                manager.accessTopic(topicString, name, authority == Authority.SUB
                        ? CMQC.MQTOPIC_OPEN_AS_SUBSCRIPTION : CMQC.MQTOPIC_OPEN_AS_PUBLICATION, wanted).close();
            } else {
                manager.accessQueue(name, wanted).close();
            }
            return CMQC.MQRC_NONE;
        } catch (MQException e) {
            return e.getReason();
        }
    }
}
