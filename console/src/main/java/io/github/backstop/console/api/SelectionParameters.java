// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import static io.github.backstop.console.text.Wording.parameter;

import io.github.backstop.console.api.http.Accepts;
import io.github.backstop.console.api.http.ValueRule;
import io.github.backstop.console.failures.MessageQuery;
import io.github.backstop.console.failures.Selection;
import io.github.backstop.console.text.InvalidRequestException;
import io.github.backstop.fleet.member.Fleet;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.QueryParam;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The messages to act on: ids, conditions, or all. A request that names none of them never means all. */
public class SelectionParameters extends QueryParameters {

    @Parameter(description = "The id of a failed message. Repeat it for several.")
    @QueryParam("id")
    private List<String> ids;
    @Parameter(description = "Select every failed message.")
    @QueryParam("all") @Accepts(ValueRule.FLAG) @DefaultValue("false")
    private Boolean all;
    @Parameter(description = "Leave out messages that the console first saw after this time.")
    @QueryParam("asOf") @Accepts(ValueRule.TIME)
    private Instant asOf;
    @Parameter(description = "Refuse unless the messages are those of the dry run that gave this code. With ids, their "
            + "number will do. A delete needs it.")
    @QueryParam("confirm") @DefaultValue("")
    private String confirm;

    Selection selection(Fleet fleet) {
        boolean conditions = !query().inFleet(false).equals(MessageQuery.ALL);
        if (Stream.of(!ids.isEmpty(), conditions, all).filter(given -> given).count() != 1) {
            throw new InvalidRequestException("select messages in exactly one way: by id, by conditions such as %s, "
                    + "or %s", parameter("group"), parameter("all"));
        }
        if (!ids.isEmpty() && asOf != null) {
            throw new InvalidRequestException("%s has no effect on a selection by id", parameter("asOf"));
        }
        if (ids.isEmpty() && !hasScope() && query().port().isEmpty() && query().queue().isEmpty()) {
            FleetScope.requireForSelection(fleet, all);
        }
        return ids.isEmpty() ? new Selection.Matching(query(), Optional.ofNullable(asOf), confirm.strip())
                : new Selection.Ids(ids, confirm.strip());
    }
}
