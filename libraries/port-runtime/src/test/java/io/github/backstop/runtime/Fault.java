// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.StringReader;
import java.net.ConnectException;
import java.time.Duration;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamReader;

/**
 * How a message of a {@link Traffic} fails. Timeouts and locks share a class, as they do behind a wrapping exception.
 *
 * @param times how many of its deliveries fail
 * @param mends whether it stops failing when {@link Traffic#fault} ends
 */
record Fault(int times, Duration takes, Throwable cause, boolean mends) {

    static final int ALWAYS = Integer.MAX_VALUE;
    static final Duration QUICK = Duration.ofMillis(50);
    static final Duration SLOW = Duration.ofSeconds(30);
    static final Throwable UNKNOWN = bare(new IllegalStateException());
    static final Throwable REFUSED = bare(new ConnectException());

    /** In the words of the JDK's parser, whatever the locale. */
    static final Throwable CUT_OFF = bare(catchThrowable(() -> {
        XMLStreamReader reader = XMLInputFactory.newDefaultFactory().createXMLStreamReader(new StringReader("<a>"));
        reader.nextTag();
        reader.nextTag();
    }));
    static final Fault NONE = new Fault(0, Duration.ZERO, UNKNOWN, false);
    static final Fault POISON = timeouts(ALWAYS);
    static final Fault BAD = new Fault(ALWAYS, QUICK, bare(new NumberFormatException()), false);
    static final Fault LOCK = new Fault(1, QUICK, UNKNOWN, false);
    static final Fault PARTNER = new Fault(ALWAYS, QUICK, UNKNOWN, true);

    static Fault timeouts(int times) {
        return new Fault(times, SLOW, UNKNOWN, false);
    }

    /** Removes the stacks of the chain, or the port would spend most of its time on JUnit's frames. */
    static Throwable bare(Throwable cause) {
        for (Throwable link = cause; link != null; link = link.getCause()) {
            link.setStackTrace(new StackTraceElement[0]);
        }
        return cause;
    }

    boolean isPermanent() {
        return times == ALWAYS && !mends;
    }

    @Override
    public String toString() {
        return "fails " + (times < ALWAYS ? times + " times" : mends ? "until mended" : "always") + " after "
                + takes.toMillis() + " ms";
    }
}
