// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.ejb.Backstopped;
import io.github.backstop.servers.sequences.AfterCommitBean;
import io.github.backstop.servers.sequences.AfterCommitEjb;
import io.github.backstop.servers.sequences.Attempt;
import io.github.backstop.servers.sequences.Callback;
import io.github.backstop.servers.sequences.CarelessEjb;
import io.github.backstop.servers.sequences.CarelessServlet;
import io.github.backstop.servers.sequences.Ending;
import io.github.backstop.servers.sequences.KeptObjectsBean;
import io.github.backstop.servers.sequences.LateEjb;
import io.github.backstop.servers.sequences.NestedEjb;
import io.github.backstop.servers.sequences.NestedService;
import io.github.backstop.servers.sequences.OwnTransactionEjb;
import io.github.backstop.servers.sequences.Pool;
import io.github.backstop.servers.sequences.Scope;
import io.github.backstop.servers.sequences.ScopedSender;
import io.github.backstop.servers.sequences.Sender;
import io.github.backstop.servers.sequences.Senders;
import io.github.backstop.servers.sequences.Sequence;
import io.github.backstop.servers.sequences.SequenceBean;
import io.github.backstop.servers.sequences.SingletonEjb;
import io.github.backstop.servers.sequences.SpringSender;
import io.github.backstop.servers.sequences.StatefulEjb;
import io.github.backstop.servers.sequences.Step;
import io.github.backstop.servers.sequences.SubscribingBean;
import io.github.backstop.servers.sequences.Work;
import io.github.backstop.servers.styles.InterceptedBean;
import io.github.backstop.servers.styles.Invoice;
import io.github.backstop.servers.styles.InvoiceBean;
import io.github.backstop.servers.styles.InvoiceEjb;
import io.github.backstop.servers.styles.InvoiceService;
import io.github.backstop.servers.styles.JdbcInvoiceBean;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table's applications, with one bean for each cell and for each port of sequences. */
record BeanApplication(List<BeanCell> cells, List<SequencePort> sequencePorts) {

    private static final String CLASSES = "WEB-INF/classes/";
    /** Their beans keep something in a field from one message to the next. */
    private static final List<String> ONE_INSTANCE =
            Stream.concat(KeptObjects.PORTS.stream(), AfterCommitSends.PORTS.stream()).toList();

    /** Those of the application without JPA. Each is also the name of a bean and of a queue. */
    List<String> ports() {
        return Stream.of(cells(true).map(BeanCell::name), sequencePorts.stream().map(SequencePort::name),
                ONE_INSTANCE.stream()).flatMap(names -> names).toList();
    }

    private Stream<BeanCell> cells(boolean batches) {
        return cells.stream().filter(cell -> cell.batches() == batches);
    }

    String mqsc() {
        return Stream.concat(ports().stream(), cells(false).map(BeanCell::name))
                .map("DEFINE QLOCAL(%1$s) BOTHRESH(0) BOQNAME(%1$s.BOQ)\nDEFINE QLOCAL(%1$s.BOQ)\n"::formatted)
                .collect(Collectors.joining());
    }

    Archive archive(BeanServer server) throws IOException, URISyntaxException {
        Stream<String> beans = Stream.of(cells(true).map(BeanCell::descriptor),
                sequencePorts.stream().map(SequencePort::descriptor), KeptObjects.descriptors(),
                AfterCommitSends.descriptors()).flatMap(descriptors -> descriptors);
        Archive archive = server.edition().warWithSpring()
                .classes(CLASSES, Attempt.class, Ending.class, NestedEjb.class, NestedService.class,
                        OwnTransactionEjb.class, Scope.class, Sender.class, Sequence.class, SequenceBean.class,
                        StatefulEjb.class, Step.class, Work.class, Pool.class, Senders.class, ScopedSender.class,
                        SingletonEjb.class, SpringSender.class, KeptObjectsBean.class, CarelessServlet.class,
                        SubscribingBean.class, Callback.class, CarelessEjb.class, LateEjb.class,
                        AfterCommitBean.class, AfterCommitEjb.class)
                // Liberty takes unused subclasses for CDI beans, and then cannot create their superclass.
                .classes(CLASSES, sequencePorts.stream().map(SequencePort::bean).toArray(Class<?>[]::new))
                .text("WEB-INF/beans.xml", "")
                .text("WEB-INF/ejb-jar.xml", BeanDescriptors.ejbJar(beans))
                .text("WEB-INF/glassfish-ejb-jar.xml", BeanDescriptors.glassFish(ports(), ONE_INSTANCE))
                .file("WEB-INF/", Path.of("src/test/resources/chaos/jboss-ejb3.xml"));
        return cells(true).findAny().isEmpty() ? archive
                : archive.classes(CLASSES, Invoice.class, JdbcInvoiceBean.class);
    }

    /** Returns the application of the cells without batches, if there are any. */
    Optional<BeanServer.JpaApplication> jpa(BeanServer server) throws IOException, URISyntaxException {
        List<String> names = cells(false).map(BeanCell::name).toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        Archive archive = BeanDescriptors.war(cells(false).map(BeanCell::descriptor), names)
                .libraries("WEB-INF/lib/", Backstopped.class)
                .classes(CLASSES, Invoice.class, InvoiceBean.class, InterceptedBean.class, InvoiceEjb.class,
                        InvoiceService.class);
        return Optional.of(server.withPersistenceUnit(archive, names));
    }
}
