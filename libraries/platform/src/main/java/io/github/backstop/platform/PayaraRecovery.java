// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import java.lang.annotation.Annotation;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Arrays;

/** Payara's recovery after a crash, which no standard API shows. */
public final class PayaraRecovery {
    private PayaraRecovery() { }

    /** Nothing in the Connectors contract distinguishes recovery's connections from an application's. */
    public static boolean isCaller() {
        return StackWalker.getInstance().walk(frames -> frames
                .anyMatch(frame -> frame.getClassName().equals(PrivateName.PAYARA_RECOVERY.className())));
    }

    /** As {@link #isCaller}, for pools of any kind. The handler of JDBC pools is in a module that cannot be checked. */
    public static boolean isAnyHandlerCaller() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).walk(frames -> frames
                .flatMap(frame -> Arrays.stream(frame.getDeclaringClass().getInterfaces()))
                .anyMatch(type -> type.getName().equals(PrivateName.PAYARA_RECOVERY_HANDLER.className())));
    }

    /** Payara begins no XA transaction until its first recovery has ended, which can take a minute. */
    public static boolean isAwaitedBy(Thread thread) {
        // Unlike a stack trace, this does not pause the threads of a busy port.
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.getId());
        return info != null && info.getLockInfo() != null
                && info.getLockInfo().getClassName().endsWith("EventSemaphore");
    }

    /** It is off by default. Returns false on other servers, and if the setting cannot be read. */
    public static boolean isOff() {
        try {
            Object services = PrivateName.PAYARA_SERVICES.method().invoke(null);
            Object config = PrivateName.PAYARA_LOCATOR.method(Class.class, String.class, Annotation[].class)
                    .invoke(services, PrivateName.PAYARA_CONFIG.type(), "default-instance-name", new Annotation[0]);
            Object service = PrivateName.PAYARA_CONFIG.method(Class.class).invoke(config,
                    PrivateName.PAYARA_RECOVERY_SETTING.type());
            return !Boolean.parseBoolean((String) PrivateName.PAYARA_RECOVERY_SETTING.method().invoke(service));
        } catch (ReflectiveOperationException | RuntimeException | LinkageError unknown) {
            return false;
        }
    }
}
