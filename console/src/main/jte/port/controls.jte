<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.ports.PortView
@param PortView port
<button class="primary" data-action="start"
        aria-label="Start ${port.name()}" disabled="${!port.mayStart()}">Start</button>
<button data-action="stop" aria-label="Stop ${port.name()}" disabled="${!port.mayStop()}">Stop</button>
