// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.authority.Authority;
import io.github.backstop.connector.authority.AuthorityProbe;
import io.github.backstop.connector.authority.Feature;
import io.github.backstop.connector.authority.Grantee;
import io.github.backstop.connector.authority.Resource;
import io.github.backstop.dlq.Reasons;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the grants that the probes of topics need. */
final class ScratchTopic {
    /** Grants name a topic object, and only an administrator can ask which one a topic string has. */
    private static final String OBJECT = "<topic object>";

    private final String topic;
    private final AuthorityProbe probe;
    private final Grantee grantee;
    private final Set<Authority> needed = EnumSet.noneOf(Authority.class);

    ScratchTopic(Scratch scratch, Grantee grantee) {
        topic = scratch.options().topic().orElseThrow();
        probe = AuthorityProbe.ofTopicString(scratch.manager(), topic);
        this.grantee = grantee;
        needed.addAll(Feature.SENDING.on(Resource.DESTINATION_TOPIC));
        needed.addAll(Feature.needed(List.of(Feature.SUBSCRIPTION, Feature.DURABLE_SUBSCRIPTION), Resource.TOPIC));
    }

    /** Finds only what an open can test. A lack of RESUME shows in a probe. */
    Optional<Finding> problem() {
        Set<Authority> missing = probe.missing(needed);
        return missing.isEmpty() ? Optional.empty() : Optional.of(refusal("scratch topic", "the user lacks "
                + Authority.list(missing) + " (" + Reasons.describe(CMQC.MQRC_NOT_AUTHORIZED) + ")"));
    }

    /** Returns an error with all the authorities, so that one round of granting is enough. */
    Finding refusal(String subject, String why) {
        return Finding.error(subject, why + ". Grant this, where " + OBJECT + " is the name of the one with TOPICSTR("
                + Mqsc.quote(topic) + "), or else of the nearest above it",
                grantee.grant(Resource.TOPIC, OBJECT, probe.toGrant(needed)));
    }
}
