<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@param String title
@param String codes
@param boolean mixed
@param String example
@param String frame
@if(!codes.isEmpty())<p class="toned warn">${codes}</p>@endif
@if(mixed)<p class="quiet">Various texts, such as:</p>@endif
<span class="two-lines" title="${example}">${Format.besideClass(title, example)}</span>
<code class="quiet" title="${frame}">${Format.unqualified(frame)}</code>
