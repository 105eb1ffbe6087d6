<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.port.PortRow
@param PortRow row
@if(row.outdatedSince().isPresent())<span class="age" title="When the port's queues were last read"
    data-age="${Format.age(row.outdatedSince().get())} ago"></span>@endif
