// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages;

import io.github.backstop.console.failures.BulkJobs;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.fleet.ports.Ports;

/** Does the container's injection. */
public final class PagePortFilters {

    private PagePortFilters() {
    }

    public static PagePortFilter of(FailedMessages messages, BulkJobs jobs, Ports ports) {
        PagePortFilter filter = new PagePortFilter();
        filter.messages = messages;
        filter.jobs = jobs;
        filter.ports = () -> ports.list().stream().map(PortView::name);
        return filter;
    }
}
