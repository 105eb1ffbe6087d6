<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.SentencePart
@param String text
@for(SentencePart part : SentencePart.of(text))${part.text()}<%--
--%>@if(!part.time().isEmpty())<time datetime="${part.time()}">${part.time()}</time>@endif@endfor