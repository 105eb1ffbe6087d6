// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.http.Accepts;
import io.github.backstop.console.api.http.ValueRule;
import io.github.backstop.console.check.Check;
import io.github.backstop.console.check.CheckReport;
import io.github.backstop.fleet.member.Fleet;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The review of a running server or fleet. */
@Path("/")
@RequestScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Ports")
public class CheckResource {

    @Inject
    private Fleet fleet;

    @GET
    @Path("check")
    @Operation(summary = "List what can lose, double, reorder, back out or hold a good message. Changes nothing. The "
            + "header X-Backstop-Check is passed or failed.")
    public CheckReport check(
            @Parameter(description = "With fleet, cover all servers that share the journal.")
            @QueryParam("scope") @Accepts(ValueRule.SCOPE) @DefaultValue("server") String scope,
            @Parameter(description = "Names of rules, separated by commas, whose findings do not fail the check.")
            @QueryParam("accept") @Accepts(ValueRule.TEXT) String accept) {
        return Check.run(fleet, scope.strip().equals("fleet"), accept == null ? Set.of()
                : Arrays.stream(accept.split(",", -1)).map(String::strip).collect(Collectors.toSet()));
    }
}
