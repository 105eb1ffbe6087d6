// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.testing;

import io.github.backstop.fleet.ports.MemberView;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/** A port's group of two members, of which the second is unavailable. */
public final class FakeMembers {
    /** As the adapter has it. */
    public interface MembersMXBean {
        List<MemberView> getMembers();
    }

    private FakeMembers() { }

    public static void register(MBeanServer server, String port) throws JMException {
        MembersMXBean members = () -> List.of(new MemberView("QM1", "QM1_id", "a(1414)", "READING", "", "", true),
                new MemberView("QM2", "QM2_id", "b(1414)", "UNAVAILABLE", "<b>no answer", "<b>no answer", false));
        server.registerMBean(new StandardMBean(members, MembersMXBean.class, true),
                new ObjectName("io.github.backstop:type=Members,name=" + ObjectName.quote(port)));
    }
}
