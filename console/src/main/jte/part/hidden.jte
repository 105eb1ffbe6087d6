<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Link
@param Link link
@for(String name : link.parameters().keySet())
  @for(String value : link.all(name))<input type="hidden" name="${name}" value="${value}">@endfor
@endfor
