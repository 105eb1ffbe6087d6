// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.ports.PortBean;
import io.github.backstop.fleet.ports.PortRefusedException;
import java.lang.reflect.InvocationTargetException;
import javax.management.MBeanServer;

/**
 * Refuses the console's operations on the ports of a server that has a part of another release, so that no other code
 * needs a case for one. An operator can still see, check, start and stop those ports.
 *
 * @param console the release of this server's console
 */
record ReleaseGuard(String console) {

    /** Returns this server's MBeans behind the guard. */
    MBeanServer around(MBeanServer jmx, String serverName) {
        return PortBean.serverOf((proxy, method, arguments) -> {
            if (MBeanCall.of(method.getName(), arguments).filter(MBeanCall::needsSameRelease).isPresent()) {
                requireSame(serverName, Releases.running(jmx, console));
            }
            try {
                return method.invoke(jmx, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    void requireSame(String serverName, Releases running) {
        if (running.ofBackstop().anyMatch(part -> Releases.differ(part, console))) {
            throw new PortRefusedException("this console is " + console + ", and does not work on the ports of server "
                    + serverName + ", which has a part of another release (adapter " + running.adapter() + "; console "
                    + running.console() + "). Finish the upgrade, as docs/reference/upgrading.md says");
        }
    }
}
