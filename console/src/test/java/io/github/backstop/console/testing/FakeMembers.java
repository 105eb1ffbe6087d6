// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.testing;

import io.github.backstop.ra.members.MemberStatus;
import io.github.backstop.ra.members.MembersMXBean;
import java.util.List;
import java.util.Map;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/** A port's group of two members, of which the second is unavailable. */
public final class FakeMembers {
    private FakeMembers() { }

    public static void register(MBeanServer server, String port) throws JMException {
        MembersMXBean members = FakePort.of(MembersMXBean.class, Map.of("Members", List.of(
                new MemberStatus("QM1", "QM1_id", "a(1414)", "READING", "", "", true),
                new MemberStatus("QM2", "QM2_id", "b(1414)", "UNAVAILABLE", "<b>no answer", "<b>no answer", false))));
        server.registerMBean(new StandardMBean(members, MembersMXBean.class, true),
                new ObjectName("io.github.backstop:type=Members,name=" + ObjectName.quote(port)));
    }
}
