<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.port.PortPage
@param PortPage page
@if(page.visit().operator() && page.row().fleet().mayStop())
  !{boolean alone = !page.servers().problem().isEmpty();}
  <p class="buttons">
    <button class="primary" data-action="apply" data-server="${alone ? page.servers().self() : null}">Apply</button>
    <span>Lets running deliveries finish and reconnects now${
        page.servers().areSeveral() && !alone ? ", one server at a time" : ""}.</span>
  </p>
@endif
