// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.WildFlyPasswords;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A WildFly, configured by its command line interface. */
public final class WildFly implements Server {

    private static final int HTTP = 8080;
    private static final int MANAGEMENT = 9990;
    private static final int CONNECT_MILLIS = 120_000;
    private static final int[] OTHERS = {8443, 8009, MANAGEMENT, 9993, 4712, 4713, 3528, 3529};

    private int offset;

    @Override
    public ServerProcess start(Site site) {
        ServerProcess server = launch(site);
        configure(site, site.guides("wildfly", "first-port", ".cli"));
        return server;
    }

    /** With what an earlier one has left in the directory, its transaction log too. @param options -Dname=value */
    public ServerProcess launch(Site site, String... options) {
        String nodeId = "-Djboss.tx.node.id=" + Integer.toHexString(site.directory().hashCode());
        return launchAsItComes(site, Stream.concat(Stream.of(nodeId), Stream.of(options)).toArray(String[]::new));
    }

    /** Gives it no node id. */
    ServerProcess launchAsItComes(Site site, String... options) {
        Path base = site.directory().resolve("standalone");
        if (!Files.isDirectory(base)) {
            site.copy(home(site).resolve("standalone"), "standalone");
        }
        offset = freeOffset();
        List<Object> words = new ArrayList<>(List.of("bash", home(site).resolve("bin/standalone.sh"), "-c",
                "standalone-full.xml", "-Djboss.server.base.dir=" + base,
                "-Djboss.socket.binding.port-offset=" + offset));
        words.addAll(List.of(options));
        return command(site, "server", words.toArray()).start().awaitOutput("WFLYSRV0025");
    }

    static int freeOffset() {
        return FreePorts.offset(HTTP, OTHERS);
    }

    static Path home(Site site) {
        return Site.server(site.edition().wildFly());
    }

    /** Gives the site's server a module directory, as tests share the installation's. Returns what adds a module. */
    static String ownModules(Site site) throws IOException {
        Path modules = Files.createDirectory(site.directory().resolve("modules"));
        Files.writeString(site.directory().resolve("server.env"), "JBOSS_MODULEPATH=" + modules + File.pathSeparator
                + home(site).resolve("modules") + "\n", StandardOpenOption.APPEND);
        return "module add --module-root-dir=modules";
    }

    /** TCP, on the loopback address. */
    public int httpPort() {
        return HTTP + offset;
    }

    /** A user of the realm for applications. */
    public void addUser(Site site, String name, String password, String group) {
        Path configuration = site.directory().resolve("standalone/configuration");
        command(site, "add-user", "bash", home(site).resolve("bin/add-user.sh"), "-a", "-s", "-sc",
                configuration, "-dc", configuration, "-u", name, "-p", password, "-g", group).run();
        WildFlyPasswords.rehash(configuration, name, password);
    }

    /** Runs a line that calls jboss-cli.sh. */
    void runInShell(Site site, String line) {
        command(site, "cli", "bash", "-ec", "jboss-cli.sh() { bash \"$0\" --controller=127.0.0.1:"
                + (MANAGEMENT + offset) + " --timeout=" + CONNECT_MILLIS + " \"$@\"; }\n" + line,
                home(site).resolve("bin/jboss-cli.sh")).run();
    }

    public void configure(Site site, Path commands) {
        command(site, "cli", "bash", home(site).resolve("bin/jboss-cli.sh"), "--connect",
                "--controller=127.0.0.1:" + (MANAGEMENT + offset), "--timeout=" + CONNECT_MILLIS,
                "--file=" + commands).run();
    }

    private static Command command(Site site, String name, Object... words) {
        Command command = new Command(site.directory(), name, words);
        return site.edition() == Edition.JAVAX ? command : command.with(CurrentJava.ENVIRONMENT);
    }
}
