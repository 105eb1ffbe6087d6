// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.fleet.text.ShortText;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;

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
        try {
            ObjectName name = new ObjectName("io.github.backstop:type=Members,name=" + ObjectName.quote(port));
            return !server.isRegistered(name) ? List.of()
                    : Stream.of((CompositeData[]) server.getAttribute(name, "Members")).map(MemberView::of).toList();
        } catch (InstanceNotFoundException undeployedMeanwhile) {
            return List.of();
        } catch (JMException e) {
            throw new IllegalStateException("cannot read the members of port " + port, e);
        }
    }

    private static MemberView of(CompositeData data) {
        return new MemberView((String) data.get("queueManager"), (String) data.get("queueManagerId"),
                (String) data.get("addresses"), (String) data.get("state"), ShortText.cut((String) data.get("problem")),
                ShortText.cut((String) data.get("unanswered")), (Boolean) data.get("primary"));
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
