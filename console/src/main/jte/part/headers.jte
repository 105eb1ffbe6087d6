<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.fleet.queues.MessageContent
@import io.github.backstop.fleet.text.ShortText
@import java.util.Comparator
@import java.util.List
@param List<MessageContent.Header> headers
<%-- the descriptor is long and rarely the point, so the properties come first --%>
<dl class="facts padded">
  @for(MessageContent.Header header : headers.stream()
      .sorted(Comparator.comparing(field -> field.name().startsWith("MQMD."))).toList())
    @if(!header.value().isBlank())
      <dt>${header.name()}</dt><dd><code>${ShortText.cut(header.value())}</code></dd>
    @endif
  @endfor
</dl>
