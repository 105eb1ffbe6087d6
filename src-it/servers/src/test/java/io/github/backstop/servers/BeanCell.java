// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.servers.styles.InterceptedBean;
import io.github.backstop.servers.styles.Invoice;
import io.github.backstop.servers.styles.InvoiceBean;
import io.github.backstop.servers.styles.InvoiceBean.Style;
import io.github.backstop.servers.styles.JdbcInvoiceBean;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** One style of bean with one fault. It has a port and queues of its own, so that it fails no other cell. */
record BeanCell(Style style, Fault fault, boolean batches) {

    static final Duration RETRY_FOR = Duration.ofSeconds(3);

    /** What goes wrong, and the text by which an operator knows its root cause. */
    enum Fault {
        BAD("duplicate key"), COMMIT("foreign key"), FATAL("terminating connection"),
        OUTAGE("java.net.ConnectException");

        final String cause;

        Fault(String cause) {
            this.cause = cause;
        }
    }

    static Stream<BeanCell> all() {
        return Stream.of(Style.values()).flatMap(style -> Stream.of(Fault.values()).flatMap(fault ->
                Stream.of(new BeanCell(style, fault, false), new BeanCell(style, fault, true))))
                .filter(cell -> !cell.batches || cell.style == Style.JDBC || cell.style == Style.CATCH)
                .filter(cell -> cell.fault != Fault.FATAL || cell.style == Style.CATCH);
    }

    /** Of the bean, the port and the queue, such as CDI_NEW.OUTAGE.BATCH. */
    String name() {
        return style + "." + fault + (batches ? ".BATCH" : ".SINGLY");
    }

    String backoutQueue() {
        return name() + ".BOQ";
    }

    String descriptor() {
        Class<?> singly = style == Style.BACKSTOPPED ? InterceptedBean.class : InvoiceBean.class;
        return BeanDescriptors.bean(name(), batches ? JdbcInvoiceBean.class : singly,
                style == Style.BEAN_MANAGED ? "Bean" : "Container", "profile=production keepOrder=false "
                + "redeliveryDelay=500 maximumRedeliveryDelay=2000 outagePause=2 outagePauseLimit=2 "
                + "poisonExceptions=state:23505,state:23503 retryFor=" + RETRY_FOR.toSeconds()
                + " maximumMessages=" + (batches ? 10 : 1));
    }

    /** It comes before the fault, and shows that the bean works. */
    String firstMessage() {
        return name() + " first";
    }

    /** An outage has too few to be recognised by their number. */
    List<String> messages() {
        return (switch (fault) {
            case BAD -> Stream.of("a", Invoice.DUPLICATE, "b", "c");
            case COMMIT -> Stream.of("a", Invoice.ORPHAN, "b", "c");
            case FATAL -> Stream.of("a", Invoice.FATAL);
            case OUTAGE -> Stream.of("a", "b");
        }).map(word -> name() + " " + word).toList();
    }

    List<String> bad() {
        return fault == Fault.OUTAGE ? List.of() : messages().subList(1, 2);
    }

    List<String> good() {
        return Stream.concat(Stream.of(firstMessage()), messages().stream()).filter(text -> !bad().contains(text))
                .toList();
    }

    /** Only the bean sees the failure of a statement. */
    boolean hidesCause() {
        return fault == Fault.BAD && (style == Style.CATCH || style == Style.CATCH_EJB || style == Style.CATCH_CDI);
    }

    /** Whether poisonExceptions matches. Otherwise the bad message waits for retryFor. */
    boolean movesAtOnce() {
        return !hidesCause() && fault != Fault.FATAL && style != Style.CATCH_CDI;
    }
}
