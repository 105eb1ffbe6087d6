// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Picks the frames of a stack that help to find a fault: those outside the JDK, the server and Backstop. */
public final class ApplicationFrames {

    private static final int MAX_FRAMES = 12;

    /** Everything below a frame of these is delivery, whichever adapter and server it belongs to. */
    private static final Set<String> DELIVERY = Set.of("io.github.backstop.ra.overlay.BeanCall",
            "io.github.backstop.ra.overlay.ObservedDelivery", "io.github.backstop.ra.overlay.ObservedEndpoint");

    private static final List<String> PLATFORM = List.of("java.", "javax.", "jakarta.", "jdk.", "sun.", "com.sun.",
            "org.glassfish.", "fish.payara.", "org.jboss.", "org.wildfly.", "com.arjuna.", "io.smallrye.",
            "com.ibm.ws.", "com.ibm.ejs.", "com.ibm.tx.", "io.openliberty.", "com.ibm.mq.", "com.ibm.msg.",
            "com.ibm.db2.", "org.apache.", "org.eclipse.", "org.hibernate.", "org.springframework.", "com.fasterxml.",
            "com.zaxxer.", "org.postgresql.", "org.h2.", "oracle.", "com.mysql.", "org.mariadb.",
            "com.microsoft.sqlserver.", "io.opentelemetry.", "io.github.backstop.ra.outbound.",
            "io.github.backstop.jdbc.", "io.github.backstop.postgresql.");

    private static final Set<String> INTERCEPTORS = Set.of("io.github.backstop.ejb.DeliveryFailureInterceptor",
            "io.github.backstop.ejb.BackoutInterceptor", "io.github.backstop.ejb.GuardedDelivery");

    /** Servers generate these proxies in the bean's own package. */
    private static final List<String> GENERATED = List.of("$$", "__EJB", "MDBProxy", ".EJS");

    private ApplicationFrames() { }

    /** Returns the frame that threw, whoever it belongs to, followed by the application's. */
    public static List<String> of(Throwable thrown) {
        List<String> frames = new ArrayList<>();
        for (StackTraceElement frame : thrown.getStackTrace()) {
            boolean delivers = DELIVERY.contains(frame.getClassName());
            if (frames.isEmpty() || (isApplication(frame.getClassName()) && !delivers)) {
                // without class loader and module, whose names change with each deployment
                frames.add(new StackTraceElement(frame.getClassName(), frame.getMethodName(), frame.getFileName(),
                        frame.getLineNumber()).toString());
            }
            if (delivers) {
                break;
            }
        }
        if (frames.size() > MAX_FRAMES) {
            // The top may all belong to a library that is not listed here, and the bean is at the bottom.
            frames.subList(MAX_FRAMES / 2, frames.size() - MAX_FRAMES / 2).clear();
        }
        return frames;
    }

    /** Takes a class name or a whole frame. */
    public static boolean isApplication(String frame) {
        for (String prefix : PLATFORM) {
            if (frame.startsWith(prefix)) {
                return false;
            }
        }
        return !INTERCEPTORS.contains(frame) && GENERATED.stream().noneMatch(frame::contains);
    }

    /** Returns the prefix that the bean's organisation uses for its packages, such as {@code com.acme.}. */
    static String organisation(String beanClass) {
        List<String> names = List.of(beanClass.split("\\.", -1));
        int depth = names.get(0).length() > 3 ? 1 : 2;
        if (names.size() > 1 && Set.of("github", "co", "com", "gov").contains(names.get(1))) {
            depth = 3;
        }
        return names.stream().limit(Math.min(depth, names.size() - 1)).map(name -> name + '.')
                .collect(Collectors.joining());
    }
}
