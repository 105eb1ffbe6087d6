// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.status;

import io.github.backstop.port.state.PortIdentity;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The names that a port may have had up to 0.5.0, if its bean is one of several with the same class. Payara gave them
 * all the name of the class. WildFly gave that to the first to be activated, and added the destination for the others,
 * and a number if that was taken too.
 */
public final class FormerNames {
    private static final String SEPARATOR = "::";
    private static final int MOST_BEANS_OF_A_DESTINATION = 99;

    private FormerNames() { }

    /** Returns today's name of such a bean and its port. */
    public static String successor(String nameOfClass, String ejbName) {
        return nameOfClass + SEPARATOR + ejbName;
    }

    /** Returns the name of the class first, or nothing for a port whose name has not changed. */
    public static List<String> of(String port, String bean, String destination) {
        if (!port.equals(bean) || !port.contains(SEPARATOR)) {
            return List.of();
        }
        String ofClass = port.substring(0, port.indexOf(SEPARATOR));
        String ofDestination = ofClass + "/" + destination;
        return Stream.concat(Stream.of(ofClass, ofDestination), IntStream.rangeClosed(2, MOST_BEANS_OF_A_DESTINATION)
                .mapToObj(number -> ofDestination + "/" + number)).toList();
    }

    /**
     * Returns the key of the entry among the fleet-wide stops which says that the port has taken over the stop of a
     * former name. That stop itself must stay, for the other successors and for servers of an earlier release.
     */
    public static String takenOver(String port, String formerName) {
        return port + " took over " + formerName;
    }

    /**
     * Returns who has stopped the port on all servers, under any of its names, or an empty string.
     *
     * @param operators gives the same for one name
     */
    public static String stoppedBy(PortIdentity port, UnaryOperator<String> operators) {
        return Stream.concat(Stream.of(port.name()), of(port.name(), port.application(), port.destination()).stream()
                        .filter(former -> operators.apply(takenOver(port.name(), former)).isEmpty()))
                .map(operators).filter(operator -> !operator.isEmpty()).findFirst().orElse("");
    }
}
