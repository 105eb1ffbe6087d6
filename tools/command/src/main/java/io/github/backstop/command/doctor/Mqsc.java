// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

/** Writes the MQSC of a fix. Names are quoted, because MQSC folds unquoted names to upper case. */
record Mqsc(String user, String channel) {

    Mqsc {
        user = user.isBlank() ? "<MCAUSER of the channel>" : user;
    }

    static String quote(String name) {
        return "'" + name.replace("'", "''") + "'";
    }

    static String define(String queue, int maxLength) {
        return "DEFINE QLOCAL(" + quote(queue) + ")" + (maxLength > 0 ? " MAXMSGL(" + maxLength + ")" : "");
    }

    String grant(String queue, String authorities) {
        return "SET AUTHREC PROFILE(" + quote(queue) + ") OBJTYPE(QUEUE) PRINCIPAL(" + quote(user) + ") AUTHADD("
                + authorities + ")";
    }

    String grantConnect() {
        return "SET AUTHREC OBJTYPE(QMGR) PRINCIPAL(" + quote(user) + ") AUTHADD(CONNECT,INQ)";
    }

    String onChannel(String verb, String attributes) {
        return (verb + " CHANNEL(" + quote(channel) + ") " + attributes).strip();
    }
}
