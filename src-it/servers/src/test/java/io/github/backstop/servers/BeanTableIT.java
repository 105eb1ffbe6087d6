// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The beans that teams already have, against bad messages, failed commits and an outage. */
class BeanTableIT {

    /** Part of a cell's name, as a regular expression. */
    private static final String CHOSEN = System.getProperty("beans.cells", "");

    @Test
    void theHardestCellsOnPayara() throws Exception {
        run(BeanServer.PAYARA_6, "CDI|JPA_QUERY.BAD|CATCH.*OUTAGE|FATAL|COMMIT|BACKSTOPPED");
    }

    static void run(BeanServer server) throws Exception {
        run(server, CHOSEN);
    }

    private static void run(BeanServer server, String names) throws Exception {
        Pattern chosen = Pattern.compile(names);
        BeanTable.run(server, BeanCell.all().filter(cell -> chosen.matcher(cell.name()).find()).toList());
    }
}
