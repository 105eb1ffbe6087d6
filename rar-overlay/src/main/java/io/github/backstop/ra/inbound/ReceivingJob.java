// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.ra.support.AdapterMessage;
import jakarta.jms.JMSException;

/** Has one session deliver again and again, on a thread of the server. */
final class ReceivingJob implements Dispatcher.Job {
    private final DeliveryLoop loop;
    private final Fetch fetch;

    ReceivingJob(DeliveryLoop loop, Fetch fetch) {
        this.loop = loop;
        this.fetch = fetch;
    }

    @Override
    public boolean waits() {
        return true;
    }

    @Override
    public boolean run() {
        try {
            while (loop.isAdmitting()) {
                PooledSession session = loop.takeSession();
                if (!loop.deliver(session, fetch)) {
                    loop.giveBack(session);
                    return false;
                } else if (loop.dispatcher.isStalled()) {
                    return false;
                }
            }
        } catch (JMSException | RuntimeException | Error e) {
            loop.reports.sessionFailed(e);
        }
        abandoned();
        return true;
    }

    @Override
    public boolean rejected(Throwable cause) {
        if (loop.isOpen()) { // without its sessions the port would look started and deliver nothing
            AdapterMessage.NO_LISTENER_THREAD.log(loop.source().port(), loop.settings().maximumSessions(), cause);
            loop.reports.connectionLost(cause);
        }
        abandoned();
        return true;
    }

    @Override
    public void abandoned() {
        loop.release();
    }
}
