// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.command;

/** The warnings about start-up scripts. */
enum ScriptMessage {
    COMMAND_SKIPPED("BSTP1500W", "skipped %s. Use IBM MQ to test what depends on it"),
    ATTRIBUTE_SKIPPED("BSTP1501W", "%s, here and in later commands. Use IBM MQ to test what depends on it"),
    ACCESS_CLOSED("BSTP1502W", "%s. Change the setting in a later script to let them in"),
    NOT_DONE("BSTP1503W", "%s The script continues, as with runmqsc. Check the command if this is unexpected");

    private final String id;
    private final String text;

    ScriptMessage(String id, String text) {
        this.id = id;
        this.text = text;
    }

    String format(String place, String detail) {
        return ScriptErrors.printable(id + " " + place + ": " + text.replace("%s", detail));
    }
}
