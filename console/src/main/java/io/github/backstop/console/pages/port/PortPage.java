// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.console.pages.html.Link;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.fleet.member.ServerPort;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.ports.WaitingGroup;
import io.github.backstop.port.failure.CauseLine;
import java.util.List;
import java.util.Optional;

/**
 * A port's page.
 *
 * @param tab       INPUT, BACKOUT, DEAD_LETTER, events or settings; empty for a port that nobody runs
 * @param onServers empty with a single server
 * @param subscription the name of a durable one
 */
public record PortPage(Visit visit, PortRow row, String tab, List<PortEvent> events, SettingsSection settings,
        Servers servers, List<ServerPort> onServers, WaitingSection waiting, Optional<String> subscription) {

    static PortPage of(Visit visit, PortRow row, Ports ports, Servers servers, List<ServerPort> onServers,
            WaitingSection waiting, SettingsSection settings) {
        String tab = row.fleet().isMissing() ? ""
                : visit.choice("tab", "INPUT", "BACKOUT", "DEAD_LETTER", "events", "settings");
        return new PortPage(visit, row, tab,
                tab.equals("events") ? ports.port(row.name()).getHistory().stream().map(PortEvent::of).toList()
                        : List.of(),
                settings, servers, onServers, waiting,
                row.port().isSubscriber() ? ports.subscriptionName(row.name()) : Optional.empty());
    }

    public String title() {
        return (row.isDown() ? row.state() + ": " : "") + row.name();
    }

    /** Returns whether the banner has the one cause of all retrying messages, so that no table need repeat it. */
    public boolean bannerHasOnlyCause() {
        List<WaitingGroup> groups = waiting.list().groups();
        return groups.size() == 1 && !groups.get(0).example().isEmpty() && row.diagnoses().stream()
                .anyMatch(diagnosis -> diagnosis.cause().equals(CauseLine.of(groups.get(0).example())));
    }

    /** Returns where the messages of the tab are loaded from. */
    public Optional<Link> list() {
        return switch (tab) {
            case "", "events", "settings" -> Optional.empty();
            case "INPUT" -> Optional.of(Link.to("port/messages").with("name", row.name()));
            default -> Optional.of(Link.to("messages").with("port", row.name()).with("place", tab));
        };
    }
}
