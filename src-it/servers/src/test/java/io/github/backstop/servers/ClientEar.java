// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.servers.migrated.ClientMain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An EAR with an application client. Its main class's annotation counts only if it declares no references.
 *
 * @param bindings for Payara's own descriptor
 */
record ClientEar(String name, String references, String bindings) {
    /** As it comes from WebSphere, with only IBM's binding. */
    static final ClientEar UNBOUND = new ClientEar("unbound", Kind.DESTINATION.declare("orders", ""), "");
    static final ClientEar ANNOTATED = new ClientEar("annotated", "", "");

    private enum Kind {
        DESTINATION("message-destination-ref", "message-destination-ref-name",
                element("message-destination-type", "jakarta.jms.Queue")
                        + element("message-destination-usage", "Produces")),
        ENVIRONMENT("resource-env-ref", "resource-env-ref-name", element("resource-env-ref-type", "jakarta.jms.Queue")),
        FACTORY("resource-ref", "res-ref-name", element("res-type", "jakarta.jms.QueueConnectionFactory"));

        private final String tag;
        private final String nameTag;
        private final String type;

        Kind(String tag, String nameTag, String type) {
            this.tag = tag;
            this.nameTag = nameTag;
            this.type = type;
        }

        String declare(String name, String target) {
            return element(tag, element(nameTag, name) + type + target);
        }

        String bind(String name, String target) {
            return element(tag, element(nameTag, name) + element("jndi-name", target));
        }
    }

    /** Returns each other kind of reference with each kind of target. The server has jms/host and jms/hostFactory. */
    static List<ClientEar> variants() {
        List<ClientEar> all = new ArrayList<>();
        all.add(new ClientEar("annotated-bound", "", Kind.DESTINATION.bind("injected", "jms/host")));
        for (Kind kind : Kind.values()) {
            String existing = kind == Kind.FACTORY ? "jms/hostFactory" : "jms/host";
            all.add(new ClientEar(kind + "-bare", kind.declare(kind == Kind.DESTINATION ? existing : "own", ""), ""));
            for (String target : List.of(existing, "missing", "own")) {
                String name = kind + "-" + target.replace("jms/", "");
                all.add(new ClientEar(name + "-lookup", kind.declare("own", element("lookup-name", target)), ""));
                all.add(new ClientEar(name + "-mapped", kind.declare("own", element("mapped-name", target)), ""));
                all.add(new ClientEar(name + "-bound", kind.declare("own", ""), kind.bind("own", target)));
            }
        }
        String out = element("message-destination-name", "out");
        String linked = Kind.DESTINATION.declare("orders", element("message-destination-link", "out"))
                + element("message-destination", out);
        all.add(new ClientEar("linked", linked, ""));
        all.add(new ClientEar("linked-bound", linked,
                element("message-destination", out + element("jndi-name", "jms/host"))));
        return all;
    }

    String fileName() {
        return name + ".ear";
    }

    Path write(Path directory) throws IOException {
        Archive client = new Archive().classes("", ClientMain.class)
                .text("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\nMain-Class: " + ClientMain.class.getName() + "\n")
                .text("META-INF/application-client.xml", """
                        <application-client xmlns='https://jakarta.ee/xml/ns/jakartaee' version='10'
                          metadata-complete='%s'>%s</application-client>
                        """.formatted(!references.isEmpty(), references))
                .text("META-INF/ibm-application-client-bnd.xml", """
                        <application-client-bnd xmlns='http://websphere.ibm.com/xml/ns/javaee' version='1.0'>
                          <message-destination-ref name='orders' binding-name='jms/host'/>
                        </application-client-bnd>""");
        if (!bindings.isEmpty()) {
            client.text("META-INF/glassfish-application-client.xml", element("glassfish-application-client", bindings));
        }
        Path parts = Files.createDirectories(directory.resolve(name));
        return new Archive().file("", client.write(parts.resolve("client.jar")))
                .file("", new Archive().text("WEB-INF/page.txt", name).write(parts.resolve("page.war")))
                .text("META-INF/application.xml", """
                        <application xmlns='https://jakarta.ee/xml/ns/jakartaee' version='10'>
                          <module><java>client.jar</java></module>
                          <module><web><web-uri>page.war</web-uri><context-root>%s</context-root></web></module>
                        </application>""".formatted(name)).write(directory.resolve(fileName()));
    }

    private static String element(String tag, String content) {
        return "<%1$s>%2$s</%1$s>".formatted(tag, content);
    }
}
