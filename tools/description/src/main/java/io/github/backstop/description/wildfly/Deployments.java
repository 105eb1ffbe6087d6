// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.github.backstop.description.application.Namespace;
import io.github.backstop.description.archive.XmlElement;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.write.Quoting;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import org.apache.commons.io.input.CloseShieldInputStream;

/** The archives that a server's configuration names. */
record Deployments(Configuration configuration, Path base) {
    /** These have an adapter or a console of their own. */
    private static final Set<String> RIVALS = Set.of("backstop.ear", "backstop-javax.ear", "backstop-console.war");
    private static final Pattern BINDING = Pattern.compile("resource-adapter-name>\\s*backstop(\\.rar)?\\s*<");
    private static final int LARGEST_DESCRIPTOR = 4 << 20;

    static boolean isConsole(String name) {
        return Stream.of(Namespace.values()).map(WildFlyObjects::consoleOf).anyMatch(name::equals);
    }

    boolean has(String name) {
        return configuration.deployments().containsKey(name);
    }

    boolean isEnabled(String name) {
        return !has(name) || !configuration.deployments().get(name).get("enabled").equals("false");
    }

    /** Returns the server's copy, or nothing for an exploded or missing one. */
    List<Path> content(String name) {
        if (!has(name)) {
            return List.of();
        }
        XmlElement deployment = configuration.deployments().get(name);
        String hash = deployment.get("content", "sha1");
        Path file = hash.length() > 2 ? base.resolve("data/content/" + hash.substring(0, 2) + "/" + hash.substring(2)
                + "/content") : base.resolve(deployment.get("fs-archive", "path"));
        return Files.isRegularFile(file) ? List.of(file) : List.of();
    }

    /** Returns whether the application has a descriptor that binds its beans to Backstop's adapter. */
    boolean usesAdapter(String name) throws IOException {
        if (name.endsWith(".rar") || RIVALS.contains(name)) {
            return false;
        }
        for (Path archive : content(name)) {
            try (InputStream in = Files.newInputStream(archive)) {
                return bindsBeans(in, true);
            } catch (ZipException | EOFException damaged) {
                return false; // WildFly cannot run it either
            }
        }
        return false;
    }

    private static boolean bindsBeans(InputStream archive, boolean outermost) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(CloseShieldInputStream.wrap(archive), ISO_8859_1)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().endsWith("-INF/jboss-ejb3.xml")
                        && BINDING.matcher(new String(zip.readNBytes(LARGEST_DESCRIPTOR), ISO_8859_1)).find()) {
                    return true;
                }
                if (outermost && entry.getName().matches(".*\\.[jw]ar") && bindsBeans(zip, false)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Refuses what would collide with these deployments. */
    void requireRoomFor(Collection<String> names) throws RefusedException {
        for (String name : configuration.deployments().keySet()) {
            boolean otherConsole = isConsole(name) && !names.contains(name);
            if ((RIVALS.contains(name) || otherConsole) && isEnabled(name)) {
                throw new RefusedException("WildFly runs " + name + ", which collides with Backstop's adapter or "
                        + "console. Undeploy it.");
            }
        }
        for (String name : names) {
            Path scanned = base.resolve("deployments").resolve(name);
            if (Files.exists(scanned)) {
                throw new RefusedException("WildFly's scanner deploys " + scanned + ", so install cannot replace it. "
                        + "Move it out of that directory.");
            }
        }
    }

    /** WildFly copies the file. The runtime name stays, because the names of ports and subscriptions can contain it. */
    String deploy(String name, Path file, boolean enabled) {
        String content = "enabled=" + enabled + ", content=[{url=" + Quoting.cli(file.toUri().toASCIIString()) + "}])";
        if (!has(name)) {
            return address(name) + ":add(" + content;
        }
        String runtimeName = configuration.deployments().get(name).get("runtime-name");
        return ":full-replace-deployment(name=" + Quoting.cli(name) + ", runtime-name="
                + Quoting.cli(runtimeName.isEmpty() ? name : runtimeName) + ", " + content;
    }

    static String address(String name) {
        return "/deployment=" + Quoting.cli(name);
    }
}
