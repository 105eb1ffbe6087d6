// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.demo;

import io.github.backstop.demo.queues.LargeMessages;
import java.util.List;

/** Messages of 200,000 bytes for a queue that takes 65,536: the queue manager splits them and reports on each part. */
final class OneSegmentRefused implements Story {

    private static final String QUEUE = "CATALOGUES";
    private static final int BYTES = 200_000;
    private static final int NOT_A_PICTURE = 70_001;

    @Override
    public String title() {
        return "A large message in segments, and one of them is refused (COA, COD and exception reports)";
    }

    @Override
    public String expectation() {
        return "the first message is delivered whole; the reader accepts one segment of the second and refuses the "
                + "next; from the reports, the tracker shows each segment's state and which are left on the queue";
    }

    @Override
    public void play(Stage stage) {
        try (LargeMessages messages = stage.queues().largeMessages()) {
            send(stage, messages);
            stage.tell("reader", "gets all of it, MQGMO_COMPLETE_MSG: " + messages.takeWhole(QUEUE) + " bytes");
            LargeMessages.Fate whole = told(stage, messages);
            send(stage, messages);
            told(stage, messages);
            stage.tell("reader", "takes the segment at " + messages.takeSegment(QUEUE));
            stage.tell("reader", "refuses the segment at " + messages.refuseSegment(QUEUE, NOT_A_PICTURE)
                    + ", with an exception report, feedback " + NOT_A_PICTURE);
            LargeMessages.Fate parts = told(stage, messages);

            stage.compare("the first message", "ALL_DELIVERED", whole::outcome);
            stage.compare("the second message", "DELIVERED_IN_PART", parts::outcome);
            stage.compare("its segments", List.of("0-65535 DELIVERED",
                    "65536-131071 REFUSED MQFB_APPL_70001", "131072-196607 ARRIVED", "196608-199999 ARRIVED"),
                    parts::pieces);
            stage.compare("offsets of orphaned segments", List.of(131_072, 196_608), parts::orphans);
            stage.compare("on " + QUEUE, 2, () -> stage.queues().depth(QUEUE));
        }
    }

    private static void send(Stage stage, LargeMessages messages) {
        stage.tell("IBM MQ client", "puts " + BYTES + " bytes on " + QUEUE + ", whose MAXMSGL is 65536");
        messages.send(QUEUE, BYTES);
        stage.tell("queue manager", "splits it into " + stage.queues().depth(QUEUE) + " segments");
    }

    private static LargeMessages.Fate told(Stage stage, LargeMessages messages) {
        LargeMessages.Fate fate = messages.fate();
        stage.tell("tracker", fate.outcome());
        fate.pieces().forEach(piece -> stage.tell("", "  " + piece));
        return fate;
    }
}
