// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.model;

import io.github.backstop.console.failures.JobStatus;
import java.util.List;

/** This server's running and recent jobs, newest first. */
public record JobList(List<JobStatus> jobs) { }
