// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The beans that teams already have, against bad messages, failed commits and an outage. */
class BeanTableIT {

    /** Part of a cell's name, as a regular expression. */
    private static final String CHOSEN = System.getProperty("beans.cells", "");

    @Test
    void theHardestCellsOnPayara() throws Exception {
        run(BeanServer.PAYARA_6, "CDI|JPA_QUERY.BAD|CATCH.*OUTAGE|FATAL|COMMIT|BACKSTOPPED"
                + "|FOUR_SESSIONS|OWN_TRANSACTIONS|SHARED_SESSIONS|WITHOUT_XA", 10);
    }

    /** WildFly can lose a send if a handle outlasts its local transaction. */
    @Test
    void theSequencesWithoutXaOnWildFly() throws Exception {
        run(BeanServer.WILDFLY, "WITHOUT_XA", 10);
    }

    static void run(BeanServer server) throws Exception {
        run(server, CHOSEN, Integer.getInteger("beans.sequences", 80));
    }

    static void run(BeanServer server, String names, int sequencesPerPort) throws Exception {
        Pattern chosen = Pattern.compile(names);
        List<BeanCell> cells = BeanCell.all().filter(cell -> chosen.matcher(cell.name()).find()).toList();
        List<SequencePort> sequencePorts = Stream.of(SequencePort.values())
                .filter(port -> chosen.matcher("SEQUENCES." + port).find()).toList();
        BeanTable.run(server, new BeanApplication(cells, sequencePorts), sequencesPerPort);
    }
}
