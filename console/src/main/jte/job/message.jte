<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.Visit
@import io.github.backstop.fleet.journal.JournalEntry
@param Visit visit
@param JournalEntry entry
!{String port = visit.caller().seesAll() ? "" : entry.port();}
<a href="${Link.to("history").with("port", port).with("messageId", entry.messageId()).href()}"
   title="The history of ${entry.messageId()}"><code>${Format.shortId(entry.messageId())}</code></a>
<bdi>${entry.text()}</bdi>
· <a href="${Link.to("messages").with("port", port).with("text", entry.messageId()).href()}">Find it</a>
