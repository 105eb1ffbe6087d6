<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.body.BodyView
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.Visit
@import io.github.backstop.console.privacy.Originals
@import io.github.backstop.fleet.queues.MessageContent
@param Visit visit
@param MessageContent content
@param BodyView body
@param Link download
@template.part.body(visit, body, @`
  @if(!content.isComplete())The first ${Format.size(content.body().limit())} of@endif
  ${Format.size(content.bodyLength())}, CCSID ${content.ccsid()}
  @if(!content.isComplete() && !visit.get("whole").equals("true"))
    · <a href="${visit.link().with("view", "text").with("whole", "true").href()}#body">Show more</a>
  @endif
  @if(Originals.areAllowed())· <a href="${download.href()}">Download</a>@endif
  @if(Originals.areAllowed() && content.isReadableText() && !content.charset().equals("UTF-8"))
    as UTF-8 · <a href="${download.with("binary", "true").href()}">Stored bytes</a>
  @endif
`)
