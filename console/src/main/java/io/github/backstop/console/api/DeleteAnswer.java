// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.http.PortAudit;
import io.github.backstop.console.api.http.ProgressHeaders;
import io.github.backstop.console.api.model.Message;
import io.github.backstop.console.failures.JobStatus;
import jakarta.ws.rs.core.Response;
import java.time.temporal.ChronoUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Words a delete whose job has ended within its request. */
final class DeleteAnswer {
    private DeleteAnswer() {
    }

    /**
     * Runs and logs the delete. A header names the job.
     *
     * @param done says what the job has deleted
     */
    static Response of(PortAudit audit, Supplier<JobStatus> delete, Function<JobStatus, String> done) {
        Response.ResponseBuilder answer = Response.ok();
        Message message = audit.run(operator -> {
            JobStatus job = delete.get();
            answer.header(ProgressHeaders.JOB, job.id());
            return done.apply(job) + job.undoUntil().map(until -> "; job " + job.id() + " can be undone until "
                    + until.truncatedTo(ChronoUnit.SECONDS)).orElse("");
        });
        return answer.entity(message).build();
    }
}
