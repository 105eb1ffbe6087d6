// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The beans that teams already have, against bad messages, failed commits and an outage. */
class BeanTableIT {

    /** Part of a cell's name, as a regular expression. */
    private static final String CHOSEN = System.getProperty("beans.cells", "");

    @Test
    void theHardestCellsOnPayara() throws Exception {
        run(BeanServer.PAYARA_6, "CDI|JPA_QUERY.BAD|CATCH.*OUTAGE|FATAL|COMMIT|BACKSTOPPED");
    }

    @Test
    @Tag("beans")
    void payara6() throws Exception {
        run(BeanServer.PAYARA_6, CHOSEN);
    }

    @Test
    @Tag("beans")
    void payara7() throws Exception {
        run(BeanServer.PAYARA_7, CHOSEN);
    }

    @Test
    @Tag("beans")
    void wildFly() throws Exception {
        run(BeanServer.WILDFLY, CHOSEN);
    }

    @Test
    @Tag("beans")
    void liberty() throws Exception {
        run(BeanServer.LIBERTY, CHOSEN);
    }

    private static void run(BeanServer server, String names) throws Exception {
        Pattern chosen = Pattern.compile(names);
        BeanTable.run(server, BeanCell.all().filter(cell -> chosen.matcher(cell.name()).find()).toList());
    }
}
