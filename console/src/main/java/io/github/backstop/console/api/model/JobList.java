// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.model;

import io.github.backstop.console.failures.JobStatus;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The running and recent jobs, newest first. */
public record JobList(List<JobStatus> jobs,
        @Schema(description = "Why jobs may be missing; empty if the list is complete.") String problem) { }
