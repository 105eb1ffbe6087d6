// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.ports.PortBean;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.platform.recovery.DataSources;
import io.github.backstop.port.management.ReleaseMXBean;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * What a server runs. Different adapters on one server are separated by commas.
 *
 * @param adapter is followed by each data source's jar that is of another release
 * @param client  the version of IBM's client
 */
public record Releases(String adapter, String console, String client) {

    public static final String NONE = "none";
    public static final String UNKNOWN = "unknown";
    /** Oldest first. As text, 0.10.0 would come before 0.9.0. */
    public static final Comparator<String> ORDER =
            Comparator.comparing(Releases::numbers, Arrays::compare).thenComparing(Comparator.naturalOrder());
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");
    private static final Pattern RELEASE = Pattern.compile("\\d+\\.\\d+\\.\\d+");
    private static final String SEPARATOR = ", ";
    private static final ObjectName ADAPTERS = PortBean.objectName("io.github.backstop:type=Release,*");

    /** The columns are empty in a row from before 0.6.0. */
    static Releases stored(String adapter, String console, String client) {
        return console.isEmpty() ? new Releases(UNKNOWN, UNKNOWN, UNKNOWN) : new Releases(adapter, console, client);
    }

    static Releases running(MBeanServer jmx, String console) {
        Set<String> adapters = new TreeSet<>(ORDER);
        Set<String> clients = new TreeSet<>(ORDER);
        try {
            for (ObjectName name : jmx.queryNames(ADAPTERS, null)) {
                ReleaseMXBean adapter = PortBean.proxy(jmx, name, ReleaseMXBean.class, PortRefusedException::new);
                adapters.add(adapter.getAdapter());
                clients.add(adapter.getClient());
            }
        } catch (PortRefusedException undeployedMeanwhile) {
            return new Releases(UNKNOWN, console, UNKNOWN);
        }
        Releases server = new Releases(joined(adapters), console, joined(clients));
        Stream<String> jars = DataSources.releases(jmx)
                .filter(jar -> server.ofBackstop().anyMatch(part -> differ(part, jar))).sorted(ORDER)
                .map(jar -> "data source " + jar);
        return new Releases(Stream.concat(Stream.of(server.adapter), jars).collect(Collectors.joining(SEPARATOR)),
                console, server.client);
    }

    /** Builds of one release may have different commits. A text without a release differs from none. */
    static boolean differ(String one, String other) {
        Matcher first = RELEASE.matcher(one);
        Matcher second = RELEASE.matcher(other);
        return first.find() && second.find() && !first.group().equals(second.group());
    }

    private static int[] numbers(String version) {
        return NUMBER.matcher(version).results().mapToInt(number -> Integer.parseInt(number.group())).toArray();
    }

    private static String joined(Set<String> versions) {
        return versions.isEmpty() ? NONE : String.join(SEPARATOR, versions);
    }

    /** Returns the known releases of its adapters and its console. */
    public Stream<String> ofBackstop() {
        return known(adapter + SEPARATOR + console);
    }

    public Stream<String> ofClient() {
        return known(client);
    }

    private static Stream<String> known(String versions) {
        return Stream.of(versions.split(SEPARATOR)).filter(one -> !one.equals(NONE) && !one.equals(UNKNOWN));
    }

    public String text() {
        return "adapter " + adapter + "; console " + console + "; IBM's client " + client;
    }
}
