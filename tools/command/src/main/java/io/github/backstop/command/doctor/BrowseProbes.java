// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueue;
import com.ibm.mq.constants.CMQC;
import java.io.IOException;
import java.util.HexFormat;

/** Tries message tokens and browse marks, with the options that Backstop's consumer uses. */
final class BrowseProbes {
    private static final int UNMARKED = CMQC.MQGMO_BROWSE_FIRST | CMQC.MQGMO_UNMARKED_BROWSE_MSG;

    private BrowseProbes() { }

    static String tokens(Scratch scratch) throws MQException, IOException, ProbeFailure {
        byte[] id = scratch.messages().put(scratch.input(), ScratchMessages.POISON).messageId;
        scratch.messages().put(scratch.input(), ScratchMessages.GOOD, id);
        try (Browser browser = new Browser(scratch)) {
            String first = browser.token(CMQC.MQGMO_BROWSE_FIRST, "");
            String second = browser.token(CMQC.MQGMO_BROWSE_NEXT, "");
            ProbeFailure.unless(!second.isEmpty() && !first.equals(second), "two messages have no tokens of their own");
            ProbeFailure.unless(browser.token(CMQC.MQGMO_BROWSE_FIRST, second).equals(second),
                    "a browse by token did not find its message");
            scratch.messages().backOut(scratch.input());
            ProbeFailure.unless(browser.token(CMQC.MQGMO_BROWSE_FIRST, first).equals(first),
                    "a backout changed the message's token");
        }
        return "a token finds one of two messages with the same id, also after a backout";
    }

    static String marks(Scratch scratch) throws MQException, IOException, ProbeFailure {
        scratch.messages().put(scratch.input(), ScratchMessages.POISON);
        try (Browser one = new Browser(scratch); Browser other = new Browser(scratch)) {
            ProbeFailure.unless(!one.token(UNMARKED | CMQC.MQGMO_MARK_BROWSE_CO_OP, "").isEmpty(),
                    "a new message could not be marked");
            ProbeFailure.unless(other.token(UNMARKED, "").isEmpty(),
                    "another browser still saw the marked message. Is MARKINT very short?");
            scratch.messages().backOut(scratch.input());
            ProbeFailure.unless(!other.token(UNMARKED, "").isEmpty(), "the message was still marked after a backout");
            one.token(UNMARKED | CMQC.MQGMO_MARK_BROWSE_HANDLE, "");
            scratch.messages().backOut(scratch.input());
            ProbeFailure.unless(!one.token(UNMARKED, "").isEmpty(), "a handle's own mark outlasted a backout");
        }
        return "a mark hides a message from other browsers until it is backed out";
    }

    static String unmark(Scratch scratch) throws MQException, IOException, ProbeFailure {
        scratch.messages().put(scratch.input(), ScratchMessages.POISON);
        try (Browser browser = new Browser(scratch)) {
            String token = browser.token(CMQC.MQGMO_BROWSE_FIRST, "");
            int unmark = CMQC.MQGMO_BROWSE_FIRST | CMQC.MQGMO_UNMARK_BROWSE_HANDLE;
            ProbeFailure.unless(!browser.token(unmark, token).isEmpty(),
                    "unmarking did not find a message that has no mark");
            browser.token(CMQC.MQGMO_BROWSE_FIRST | CMQC.MQGMO_MARK_BROWSE_HANDLE, token);
            ProbeFailure.unless(browser.token(UNMARKED, "").isEmpty(), "a browse by token did not mark the message");
            browser.token(unmark, token);
            ProbeFailure.unless(!browser.token(UNMARKED, "").isEmpty(),
                    "MQGMO_UNMARK_BROWSE_HANDLE with a token left the mark");
        }
        return "a message can be marked and unmarked by its token";
    }

    private static final class Browser implements AutoCloseable {
        private final MQQueue queue;

        Browser(Scratch scratch) throws MQException {
            queue = scratch.manager().accessQueue(scratch.input(),
                    CMQC.MQOO_BROWSE | CMQC.MQOO_CO_OP | CMQC.MQOO_NO_READ_AHEAD | CMQC.MQOO_FAIL_IF_QUIESCING);
        }

        /** Browses any message, or the one with the wanted token. Returns its token; empty if there is none. */
        String token(int options, String wanted) throws MQException {
            MQGetMessageOptions get = new MQGetMessageOptions();
            get.options = options | CMQC.MQGMO_ACCEPT_TRUNCATED_MSG | CMQC.MQGMO_PROPERTIES_FORCE_MQRFH2;
            get.matchOptions = wanted.isEmpty() ? CMQC.MQMO_NONE : CMQC.MQMO_MATCH_MSG_TOKEN;
            if (!wanted.isEmpty()) {
                get.msgToken = HexFormat.of().parseHex(wanted);
            }
            try {
                queue.get(new MQMessage(), get, 0);
            } catch (MQException e) {
                if (e.getReason() == CMQC.MQRC_NO_MSG_AVAILABLE) {
                    return "";
                } else if (e.getCompCode() != CMQC.MQCC_WARNING) {
                    throw e;
                }
            }
            return HexFormat.of().formatHex(get.msgToken);
        }

        @Override
        public void close() throws MQException {
            queue.close();
        }
    }
}
