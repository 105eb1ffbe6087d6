<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.MessageContent
@import io.github.backstop.console.text.ShortText
@import java.util.List
@param List<MessageContent.Header> headers
<dl class="facts padded">
  @for(MessageContent.Header header : headers)
    @if(!header.value().isBlank())
      <dt>${header.name()}</dt><dd><code>${ShortText.cut(header.value())}</code></dd>
    @endif
  @endfor
</dl>
