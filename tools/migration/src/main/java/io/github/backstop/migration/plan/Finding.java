// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import io.github.backstop.description.archive.Source;

/**
 * What an administrator has to know: a setting without equivalent, or one that is wrong in the cell already.
 *
 * @param text  subject first, then the remedy
 * @param brief what report.txt says, which is shorter where the finding is routine, and empty if it needs no decision
 */
public record Finding(Kind kind, Source source, String text, String brief) {

    public Finding(Kind kind, Source source, String text) {
        this(kind, source, text, text);
    }

    /** Returns a finding that needs no decision, which only the terminal and the JSON have. */
    static Finding routine(Kind kind, Source source, String text) {
        return new Finding(kind, source, text, "");
    }

    public boolean needsDecision() {
        return !brief.isEmpty();
    }

    /** With the ids of the report's lines. */
    public enum Kind {
        PORT_WITHOUT_BEAN("BSTP0501W"),
        BEAN_WITHOUT_PORT("BSTP0502W"),
        NOT_FOUND("BSTP0503W"),
        VARIABLE("BSTP0504W"),
        BINDINGS_TRANSPORT("BSTP0505W"),
        POOL_TOO_SMALL("BSTP0506W"),
        DURABLE_SUBSCRIPTION("BSTP0507W"),
        TOPIC("BSTP0508W"),
        EMBEDDED_SERVER("BSTP0509W"),
        AUTHENTICATION_ALIAS("BSTP0510W"),
        VALUE_NOT_ALLOWED("BSTP0511W"),
        NO_EQUIVALENT("BSTP0512W"),
        OTHER_PROVIDER("BSTP0513W"),
        ACTIVATION_SPECIFICATION("BSTP0514I"),
        BATCH("BSTP0515I"),
        MEMBERS_DIFFER("BSTP0516W"),
        SAME_JNDI_NAME("BSTP0517W"),
        TLS("BSTP0700W"),
        REFERENCE("BSTP0701W"),
        NOT_MIGRATED("BSTP0702W"),
        APPLICATION("BSTP0703W"),
        EXTERNAL_FILE("BSTP0704W"),
        TRANSACTIONS("BSTP0705I"),
        EXPRESSION("BSTP0706W"),
        DATA_SOURCE("BSTP0707I"),
        REPAIR("BSTP2402I"),
        INPUT("BSTP2403W"),
        STARTUP_RETRIES("BSTP2404I"),
        NAME_TAKEN("BSTP2407W"),
        INPUT_VARIABLE("BSTP2409W"),
        TIMEOUT("BSTP2414I"),
        SERVER_SETTING("BSTP2415W"),
        PROFILE("BSTP2416W"),
        EDITED("BSTP2417W"),
        ORDER("BSTP2419I"),
        CLIENT_ID("BSTP5156W"),
        CONCURRENCY("BSTP5157W"),
        PERSISTENCE_PROVIDER("BSTP6700W"),
        DRIVER_PROPERTY("BSTP6701W");

        private final String id;

        Kind(String id) {
            this.id = id;
        }

        public String id() {
            return id;
        }
    }

    /** {@code BSTP0505W nodes/n1/resources.xml:12: ...}. */
    public String line() {
        return kind.id() + " " + source + ": " + text;
    }
}
