// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import java.nio.file.Path;
import java.util.List;
import org.w3c.dom.Element;

/**
 * A unit of a persistence.xml.
 *
 * @param provider   its class; empty for the server's own
 * @param properties their names alone, because a value can be a password
 */
public record PersistenceUnit(Path file, String name, String provider, List<String> properties) {

    static PersistenceUnit of(Path file, Element unit) {
        return new PersistenceUnit(file, unit.getAttribute("name"), DescriptorRepair.text(unit, "provider"),
                XmlDocuments.descendants(unit, "property").stream().map(one -> one.getAttribute("name")).toList());
    }

    /** Removes WildFly's prefix, which WildFly adds again by itself. Returns whether the file had any. */
    static boolean shortenDataSources(Element persistence) {
        boolean changed = false;
        for (Element dataSource : XmlDocuments.descendants(persistence, "(non-)?jta-data-source")) {
            String name = dataSource.getTextContent().strip();
            if (!JndiNames.plain(name).equals(name)) {
                dataSource.setTextContent(JndiNames.plain(name));
                changed = true;
            }
        }
        return changed;
    }

    /** Says what changes for a unit that ran on its server's provider. It follows the subject of a finding. */
    public String providerChange(Origin origin) {
        return ClassFile.oneLine("has the persistence unit " + name + ", which ran on " + oldProvider(origin)
                + ". Payara and Liberty have EclipseLink, whose shared cache is on by default, and WildFly has "
                + "Hibernate. Test the mappings, queries and locks on the new provider"
                + lost("(open|ws)jpa", "on EclipseLink and Hibernate") + lost("eclipselink", "on Hibernate")
                + lost("hibernate", "on EclipseLink"));
    }

    private String oldProvider(Origin origin) {
        return !provider.isEmpty() ? provider : switch (origin.type()) {
            case CELL, ARCHIVE -> origin.isIbmAdapter() ? "its old server's provider"
                    : "WebSphere's provider: OpenJPA, or from version 9 on EclipseLink by default";
            case LIBERTY -> origin.liberty().features().stream().anyMatch("jpa-2.0"::equalsIgnoreCase) ? "OpenJPA"
                    : "EclipseLink";
            case WILDFLY -> "Hibernate";
        };
    }

    private String lost(String prefix, String where) {
        List<String> names = properties.stream().filter(one -> one.matches(prefix + "\\..*")).toList();
        return names.isEmpty() ? "" : ". The properties " + names + " have no effect " + where;
    }
}
