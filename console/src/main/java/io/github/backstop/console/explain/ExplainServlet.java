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

    @Inject transient Explanations explanations;

    /** @param answer empty until something is asked */
    public record Page(Visit visit, Optional<Explanations.Answer> answer) {

        public String inForce(String name) {
            return answer.map(known -> known.values().get(name)).orElse("");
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
        return new View("explain", new Page(visit, visit.link().parameters().isEmpty() ? Optional.empty()
                : Optional.of(explanations.ask(visit.get("port"), typed))));
    }
}
