// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import io.github.backstop.description.server.ChildProcess;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerLocation;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A domain on this host: its directory, its installation and its process. */
record Domain(Path directory, Path installation, Asadmin asadmin) {
    private static final String XML = "config/domain.xml";
    private static final String ADMIN = "admin-listener";
    /** Payara reports its start before it has loaded the applications. Until then, this method is on a stack. */
    private static final String BOOTING = "com.sun.enterprise.v3.server.AppServerStartup.start(";
    private static final int CONNECT_MILLIS = 5000;
    private static final Duration EARLIER_CALL = Duration.ofMinutes(10);
    private static final int BUSY_MILLIS = 200;
    private static final int POLL_MILLIS = 3000;

    static Domain find(ServerLocation location) throws IOException, RefusedException {
        if (!location.startOptions().isEmpty()) {
            throw new RefusedException("Payara takes no start options. Set them with asadmin create-jvm-options.");
        }
        Optional<Path> named = location.directory().map(path -> path.toAbsolutePath().normalize());
        Path installation = installation(named, location.environment().getOrDefault("PATH", ""));
        Path directory = named.isPresent() ? named.get()
                : onlyDomain(installation, location.environment().getOrDefault("AS_ADMIN_PORT", ""));
        if (!Files.isRegularFile(directory.resolve(XML))) {
            throw new RefusedException(directory + " is no Payara domain, because it has no " + XML + ".");
        }
        String owner = Files.getOwner(directory.resolve(XML)).getName();
        if (!owner.equals(ProcessHandle.current().info().user().orElse(owner))) {
            throw new RefusedException("Run install as " + owner + ", who owns " + directory + ".");
        }
        DomainXml xml = new DomainXml(directory.resolve(XML));
        if (!xml.listener(ADMIN, "port").matches("\\d{1,5}")) {
            throw new RefusedException(directory.resolve(XML) + " gives " + ADMIN + " no port number.");
        }
        return new Domain(directory.toRealPath(), installation, new Asadmin(installation.resolve("bin/asadmin"),
                host(xml, ADMIN), Integer.parseInt(xml.listener(ADMIN, "port")), location.environment()));
    }

    /** Returns the directory glassfish that holds the domain, or else that of the asadmin on the path. */
    private static Path installation(Optional<Path> domain, String path) throws IOException, RefusedException {
        List<Path> programs = new ArrayList<>();
        domain.ifPresent(directory -> programs.add(directory.resolve("../../bin/asadmin")));
        Stream.of(path.split(File.pathSeparator, -1)).forEach(entry -> programs.add(Path.of(entry, "asadmin")));
        for (Path program : programs) {
            if (Files.isRegularFile(program)) {
                Path home = program.toRealPath().getParent().getParent();
                return Files.isDirectory(home.resolve("glassfish")) ? home.resolve("glassfish") : home;
            }
        }
        throw new RefusedException("asadmin is not on the path. Add Payara's directory bin to it, or name the domain's "
                + "directory, such as payara6/glassfish/domains/domain1.");
    }

    private static Path onlyDomain(Path installation, String port) throws IOException, RefusedException {
        List<Path> found = new ArrayList<>();
        File[] domains = installation.resolve("domains").toFile().listFiles();
        for (File domain : domains == null ? new File[0] : domains) {
            Path xml = domain.toPath().resolve(XML);
            if (Files.isReadable(xml) && (port.isEmpty() || new DomainXml(xml).listener(ADMIN, "port").equals(port))) {
                found.add(domain.toPath());
            }
        }
        if (found.size() != 1) {
            throw new RefusedException(installation + " has " + found.size() + " domains"
                    + (port.isEmpty() ? "" : " with the admin port " + port) + ". Name the domain's directory.");
        }
        return found.get(0);
    }

    private static String host(DomainXml xml, String listener) {
        String address = xml.listener(listener, "address");
        return address.matches("|0\\.0\\.0\\.0|::|(?i:any|inaddr_any)") ? "localhost" : address;
    }

    DomainXml xml() throws IOException {
        return new DomainXml(directory.resolve(XML));
    }

    Path config(String file) {
        return directory.resolve("config").resolve(file);
    }

    URI console() throws IOException {
        DomainXml xml = xml();
        String host = host(xml, "http-listener-1");
        return URI.create("http://" + (host.contains(":") ? "[" + host + "]" : host) + ":"
                + xml.listener("http-listener-1", "port") + "/backstop/");
    }

    /** Refuses if another domain has this one's admin port, because asadmin would change that domain. */
    boolean isRunning() throws IOException, InterruptedException, RefusedException {
        long start = System.nanoTime();
        while (asadmin.isBusy()) {
            if (System.nanoTime() - start > EARLIER_CALL.toNanos()) {
                throw new RefusedException("An asadmin of an earlier installation still runs. End it, and try again.");
            }
            Thread.sleep(BUSY_MILLIS);
        }
        try (Socket probe = new Socket()) {
            probe.connect(new InetSocketAddress(asadmin.host(), asadmin.port()), CONNECT_MILLIS);
        } catch (IOException closed) {
            return false;
        }
        if (!hasItsProcess() && !answersItself()) {
            throw new RefusedException("Another server has the admin port " + asadmin.port() + " of " + directory
                    + ". Stop it, or name its directory.");
        }
        return true;
    }

    /** The file outlives a kill, and its number may since have gone to another process. */
    private boolean hasItsProcess() throws IOException {
        Path file = config("pid");
        String id = Files.exists(file) ? Files.readString(file).strip() : "";
        if (!id.matches("\\d{1,18}")) {
            return false;
        }
        Instant written = Files.getLastModifiedTime(file).toInstant();
        return ProcessHandle.of(Long.parseLong(id)).flatMap(process -> process.info().startInstant())
                .filter(start -> start.isBefore(written)).isPresent();
    }

    private boolean answersItself() throws IOException, InterruptedException, RefusedException {
        List<String> lines = asadmin.call(List.of("__locations")).lines().map(String::strip).toList();
        File answer = new File(lines.isEmpty() ? "" : lines.get(lines.size() - 1));
        return answer.exists() && Files.isSameFile(answer.toPath(), directory);
    }

    /** Not restart-domain, which would keep the old environment, and leave no moment to replace files. */
    void stop() throws IOException, InterruptedException, RefusedException {
        asadmin.call(local("stop-domain"));
    }

    /** @param secrets the variables that the server is not to inherit */
    void start(Set<String> secrets) throws IOException, InterruptedException, RefusedException {
        asadmin.without(secrets).call(local("start-domain"));
    }

    private List<String> local(String command) {
        return List.of(command, "--domaindir", directory.getParent().toString(), directory.getFileName().toString());
    }

    /** Returns whether it has loaded its applications in time. One that is deployed before can be loaded twice. */
    boolean awaitBoot(Duration limit) throws IOException, InterruptedException, RefusedException {
        long start = System.nanoTime();
        while (true) {
            ChildProcess.Result threads = asadmin.attempt(List.of("generate-jvm-report", "--type", "thread"), "");
            if (!threads.orRefuse("Payara does not answer; see " + log()).contains(BOOTING)) {
                return true;
            }
            if (System.nanoTime() - start > limit.toNanos()) {
                return false;
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    Path log() {
        return directory.resolve("logs/server.log");
    }
}
