<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@param String title
@param String codes
@param long count
@param boolean mixed
@param String pattern
@param String example
@param String frame
@if(!codes.isEmpty())<p class="toned warn">${codes}</p>@endif
!{String text = Format.besideClass(title, example);}
@if(mixed)
  <p class="quiet">Various texts, such as:</p>
@elseif(Format.textsMayDiffer(count, pattern, text))
  @if(!pattern.isEmpty())<p><bdi>${pattern}</bdi></p>@endif
  <p class="quiet">For example:</p>
@endif
<span class="two-lines" title="${example}">${text}</span>
@if(!frame.isEmpty())<code class="quiet" title="${frame}">${Format.unqualified(frame)}</code>@endif
