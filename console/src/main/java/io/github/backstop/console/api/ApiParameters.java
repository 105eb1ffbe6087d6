// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.deadletters.RedriveWish;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Checks a request's parameters before anything is read or changed. A parameter that was meant to limit an action, such
 * as {@code dryRun}, must never be ignored.
 */
final class ApiParameters {

    /** HTTP libraries add this one to bypass caches. */
    private static final String CACHE_BUSTER = "_";
    private static final int MAX_LISTED = 1000;
    private static final int MAX_BODY = 65_536;
    private static final int MAX_NUMBER = 999_999;
    private static final int MAX_EMPTY_BODY = 8;

    private static final Rule PLACE = new Rule("place", "INPUT, BACKOUT or DEAD_LETTER", value -> !value.isEmpty());
    private static final Rule FILTER = text("filter");

    private record Rule(String name, String expected, Predicate<String> accepts) { }

    private ApiParameters() {
    }

    /** Returns why the request is invalid, or nothing if each of its parameters will take effect. */
    static Optional<String> problem(ApiRoute route, HttpServletRequest request) throws IOException {
        String verb = route == ApiRoute.QUEUE_WORK ? RedriveWish.text(request, "verb") : "";
        List<Rule> rules = rules(route, verb);
        Optional<String> problem = request.getParameterMap().entrySet().stream()
                .filter(parameter -> !parameter.getKey().equals(CACHE_BUSTER))
                .flatMap(parameter -> problem(rules, parameter.getKey(), parameter.getValue()).stream()).findFirst();
        if (problem.isEmpty() && route.method().equals("POST") && !verb.equals("import") && hasBody(request)) {
            return Optional.of("this route takes no request body; pass parameters in the query string");
        }
        return problem;
    }

    private static Optional<String> problem(List<Rule> rules, String name, String[] values) {
        Optional<Rule> rule = rules.stream().filter(candidate -> candidate.name().equals(name)).findFirst();
        if (rule.isEmpty()) {
            return Optional.of("parameter '" + name + "' does not apply to this request; it takes " + (rules.isEmpty()
                    ? "no parameters" : rules.stream().map(Rule::name).collect(Collectors.joining(", "))));
        }
        if (values.length != 1) {
            return Optional.of("parameter '" + name + "' is given more than once");
        }
        return rule.filter(found -> !found.accepts().test(values[0].strip()))
                .map(found -> "invalid " + name + " '" + values[0] + "': expected " + found.expected());
    }

    private static List<Rule> rules(ApiRoute route, String verb) {
        return switch (route) {
            case PORTS -> List.of(text("fields"));
            case MESSAGES -> List.of(text("place"), number("most", 1, MAX_LISTED));
            case MESSAGE -> List.of(text("place"), number("body", 0, MAX_BODY));
            case MOVE, SKIP, DELETE, RESEND -> List.of(PLACE);
            case DEAD_LETTERS -> List.of(FILTER, number("most", 1, MAX_LISTED));
            case DEAD_LETTER -> List.of(number("body", 0, MAX_NUMBER));
            case REDRIVE, REDRIVE_ALL -> List.of(FILTER, limit("most"),
                    new Rule("perSecond", "a number from 0 to " + MAX_NUMBER, value -> !value.isEmpty()),
                    new Rule("dryRun", "true or false", Set.of("true", "false")::contains));
            case QUEUE_WORK -> queueWorkRules(verb);
            default -> List.of();
        };
    }

    private static List<Rule> queueWorkRules(String verb) {
        List<Rule> rules = new ArrayList<>(List.of(text("verb"), text("queue"), text("target"), limit("most")));
        if (!verb.equals("import")) {
            rules.add(new Rule("messageId", "a message id; omit it to act on all messages", value -> !value.isEmpty()));
        }
        if (verb.equals("browse")) {
            rules.add(limit("body"));
        }
        return rules;
    }

    /** The port validates these values itself. */
    private static Rule text(String name) {
        return new Rule(name, "text", value -> true);
    }

    /** Empty and 0.5 would both mean "all". The action itself refuses other bad numbers, with its released 409. */
    private static Rule limit(String name) {
        return new Rule(name, "a whole number", value -> !value.matches("|\\d+\\.\\d*[1-9]\\d*"));
    }

    private static Rule number(String name, int min, int max) {
        return new Rule(name, "a whole number from " + min + " to " + max, value -> value.matches("\\d{1,6}")
                && Integer.parseInt(value) >= min && Integer.parseInt(value) <= max);
    }

    /** A form has been read as parameters. Some JSON clients send an empty object with every POST. */
    private static boolean hasBody(HttpServletRequest request) throws IOException {
        String type = Objects.requireNonNullElse(request.getHeader("Content-Type"), "");
        if (type.startsWith("application/x-www-form-urlencoded")) {
            return false;
        }
        byte[] start = request.getInputStream().readNBytes(MAX_EMPTY_BODY + 1);
        return start.length > MAX_EMPTY_BODY
                || !new String(start, StandardCharsets.UTF_8).matches("\\s*(\\{\\s*}|null)?\\s*");
    }
}
