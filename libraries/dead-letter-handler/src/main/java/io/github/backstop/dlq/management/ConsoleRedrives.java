// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.management;

import io.github.backstop.port.management.RedriveJobsMXBean;
import java.lang.management.ManagementFactory;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/** A port's redrives that run as jobs of a console. Without a console on this server there are none. */
record ConsoleRedrives(String port) {

    Optional<OpenRedrive> last() {
        return ask(jobs -> jobs.last(port)).map(job -> new OpenRedrive(job.state(), job.seen(), job.matched(),
                job.redriven(), job.refused(), job.lastRefusal(), job.began()));
    }

    boolean runsHere() {
        return ask(jobs -> jobs.runsHere(port)).orElse(false);
    }

    boolean cancel(String operator) {
        return ask(jobs -> jobs.cancel(port, operator)).orElse(false);
    }

    /** While a console is being replaced there may be two, and the older one has the running jobs. */
    private static <T> Optional<T> ask(Function<RedriveJobsMXBean, T> question) {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        try {
            return server.queryNames(new ObjectName(RedriveJobsMXBean.NAME + '*'), null).stream()
                    .min(Comparator.comparingLong(name -> Long.parseLong(name.getKeyProperty("since"))))
                    .map(name -> JMX.newMXBeanProxy(server, name, RedriveJobsMXBean.class)).map(question);
        } catch (MalformedObjectNameException impossible) {
            throw new IllegalStateException(impossible);
        } catch (UndeclaredThrowableException undeployedMeanwhile) {
            return Optional.empty();
        }
    }
}
