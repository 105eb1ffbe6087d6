<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import java.util.Map
@param Map<String, Integer> targets
@param Map<String, String> names
@if(!targets.isEmpty())
  <dt>Target</dt>
  <dd>
    @for(String queue : targets.keySet())
      <p><b><bdi title="${queue}">${names.getOrDefault(queue, queue)}</bdi></b>
        <span class="quiet">${Format.count(targets.get(queue), "message")}</span></p>
    @endfor
  </dd>
@endif
