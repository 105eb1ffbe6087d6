// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.fleet.text.ShortText;
import io.github.backstop.ra.members.MemberStatus;
import java.util.List;
import java.util.function.Function;
import javax.management.MBeanServer;

/**
 * One queue manager of a port that reads a whole group.
 *
 * @param queueManager empty if it has never answered
 * @param state        READING, UNAVAILABLE or IDLE
 * @param unanswered   why the port's last attempt got no connection to it; otherwise empty
 * @param primary      whether redrives work on it
 */
public record MemberView(String queueManager, String queueManagerId, String addresses, String state, String problem,
                         String unanswered, boolean primary) {

    /** Empty for a port that reads one queue manager. */
    public static List<MemberView> of(MBeanServer server, String port) {
        if (!server.isRegistered(PortBean.MEMBERS.name(port))) {
            return List.of();
        }
        try {
            return PortBean.MEMBERS.proxy(server, port).getMembers().stream().map(MemberView::of).toList();
        } catch (NoSuchPortException undeployedMeanwhile) {
            return List.of();
        }
    }

    private static MemberView of(MemberStatus status) {
        return new MemberView(status.queueManager(), status.queueManagerId(), status.addresses(), status.state(),
                ShortText.cut(status.problem()), ShortText.cut(status.unanswered()), status.primary());
    }

    /** Says of each member that gave no answer that a list of messages, which has just been read, leaves it out. */
    public static List<String> notListed(List<MemberView> members) {
        return incomplete(members, MemberView::noAnswer);
    }

    /** The same without the errors, for a page that shows the members too. */
    public static List<String> notListedInBrief(List<MemberView> members) {
        return incomplete(members, member -> member.noConnection() + '.');
    }

    private static List<String> incomplete(List<MemberView> members, Function<MemberView, String> why) {
        return members.stream().filter(member -> !member.unanswered.isEmpty())
                .map(member -> "The list is incomplete: " + why.apply(member)).toList();
    }

    public String noAnswer() {
        return noConnection() + ": " + unanswered;
    }

    private String noConnection() {
        return "no connection to member " + (queueManager + " at ").stripLeading() + addresses;
    }

    /** Returns the error that the port's problem quotes; usually empty. */
    public String error() {
        return problem.isEmpty() ? unanswered : problem;
    }

    public String label() {
        return switch (state) {
            case "READING" -> "Reading";
            case "IDLE" -> "Idle";
            default -> "Unavailable";
        };
    }

    public String tone() {
        return switch (state) {
            case "READING" -> "good";
            case "IDLE" -> "idle";
            default -> "bad";
        };
    }
}
