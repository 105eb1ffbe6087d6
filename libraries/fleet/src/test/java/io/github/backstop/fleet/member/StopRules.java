// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import java.util.List;
import java.util.stream.Stream;

/** What docs/reference/fleet.md says about the stops of one port on two servers, which are down at first. */
final class StopRules {
    enum Stop { NONE, OPERATOR, POISON, FLEET }

    enum Action { STOP, START, POISON, STOP_EVERYWHERE, START_EVERYWHERE, SHUT_DOWN, BOOT, OUTAGE, DATABASE_BACK }

    record Step(Action action, int server) { }

    static final class Server {
        boolean up;
        Stop stop = Stop.NONE;
        Stop saved = Stop.NONE;
        private boolean sawFleetStop;
        private boolean obeyed;

        private void become(Stop next) {
            stop = next;
            saved = next;
        }

        @Override
        public String toString() {
            return (up ? stop + " " + obeyed : "down") + " " + saved + " " + sawFleetStop;
        }
    }

    final List<Server> servers = List.of(new Server(), new Server());
    boolean outage;
    private boolean stoppedEverywhere;

    List<Step> possibleSteps() {
        return Stream.of(Action.values()).flatMap(action -> Stream.of(new Step(action, 0), new Step(action, 1)))
                .filter(this::isPossible).toList();
    }

    private boolean isPossible(Step step) {
        Server server = servers.get(step.server());
        return switch (step.action()) {
            case STOP, START, SHUT_DOWN -> server.up;
            case POISON -> server.up && server.stop == Stop.NONE;
            case STOP_EVERYWHERE, START_EVERYWHERE -> server.up && !outage;
            case BOOT -> !server.up;
            case OUTAGE -> !outage && step.server() == 0;
            case DATABASE_BACK -> outage && step.server() == 0;
        };
    }

    void take(Step step) {
        Server server = servers.get(step.server());
        switch (step.action()) {
            case STOP -> server.become(server.stop == Stop.POISON ? Stop.POISON : Stop.OPERATOR);
            case START -> server.become(Stop.NONE);
            case POISON -> server.become(Stop.POISON);
            case STOP_EVERYWHERE -> {
                stoppedEverywhere = true;
                running().forEach(each -> each.obeyed = false);
            }
            case START_EVERYWHERE -> {
                stoppedEverywhere = false;
                running().forEach(each -> each.become(Stop.NONE));
            }
            case SHUT_DOWN -> server.up = false;
            case BOOT -> boot(server);
            case OUTAGE, DATABASE_BACK -> outage = !outage;
        }
        if (!outage) {
            running().forEach(this::readDatabase);
        }
    }

    private void boot(Server server) {
        boolean held = outage ? server.sawFleetStop : stoppedEverywhere;
        server.up = true;
        server.obeyed = false;
        server.stop = held ? Stop.FLEET : server.saved;
        if (server.saved == Stop.NONE) {
            server.saved = server.stop;
        }
    }

    private void readDatabase(Server server) {
        if (stoppedEverywhere && !server.obeyed && server.stop == Stop.NONE) {
            server.become(Stop.FLEET);
        } else if (!stoppedEverywhere && server.stop == Stop.FLEET) {
            server.become(server.saved == Stop.FLEET ? Stop.NONE : server.saved);
        }
        server.sawFleetStop = stoppedEverywhere;
        server.obeyed = stoppedEverywhere;
    }

    private Stream<Server> running() {
        return servers.stream().filter(server -> server.up);
    }

    /** Equal for two states that differ only in which server is which. */
    String state() {
        return servers.stream().map(Server::toString).sorted().toList() + " " + stoppedEverywhere + " " + outage;
    }
}
