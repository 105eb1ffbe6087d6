// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.explain;

import io.github.backstop.console.pages.html.View;
import io.github.backstop.console.pages.html.ViewServlet;
import io.github.backstop.console.pages.html.Visit;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What would happen to poison, for a port or for values typed in. It changes nothing, so it is read by GET. */
@WebServlet("/explain")
public class ExplainServlet extends ViewServlet {

    private static final long serialVersionUID = 1L;

    private static final String QUEUE = "<your queue>";
    private static final String BACKOUT_QUEUE = "<your backout queue>";
    private static final String DEAD_LETTER_QUEUE = "<your dead-letter queue>";

    @Inject transient Explanations explanations;

    /** @param answer empty until something is asked */
    public record Page(Visit visit, Optional<Explanations.Answer> answer) {

        public String inForce(String name) {
            return answer.map(known -> known.values().get(name)).orElse("");
        }

        /** Returns whether the outcome rests on a backout queue that nobody has entered. */
        public boolean assumesBackoutQueue() {
            return answer.filter(known -> known.outcome().contains(BACKOUT_QUEUE)).isPresent();
        }

        public boolean assumesDeadLetterQueue() {
            return answer.filter(known -> known.outcome().contains(DEAD_LETTER_QUEUE)).isPresent();
        }

        /** A value that was typed must not be folded away. */
        public boolean usesOtherFields() {
            return ExplainField.OTHERS.stream().anyMatch(field -> !visit.get(field.name()).isBlank());
        }
    }

    @Override
    protected View view(Visit visit) {
        Map<String, String> typed = new LinkedHashMap<>();
        Stream.concat(ExplainField.USUAL.stream(), ExplainField.OTHERS.stream()).map(ExplainField::name)
                .forEach(name -> typed.put(name, visit.get(name)));
        if (visit.get("port").isBlank()) {
            typed.put("queue", QUEUE);
            // Whoever enters only a threshold asks when the message is moved, and not what happens if it cannot be.
            if (Stream.of("BOQNAME", "backoutRequeueQueue", "DEADQ").map(typed::get).allMatch(String::isBlank)) {
                typed.put("BOQNAME", BACKOUT_QUEUE);
            }
            if (typed.get("DEADQ").isBlank()) {
                typed.put("DEADQ", DEAD_LETTER_QUEUE);
            }
        }
        return new View("explain", new Page(visit, visit.link().parameters().isEmpty() ? Optional.empty()
                : Optional.of(explanations.ask(visit.get("port"), typed))));
    }
}
