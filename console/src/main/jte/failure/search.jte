<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.failure.Criteria
@import io.github.backstop.console.pages.html.Link
@import io.github.backstop.console.pages.html.Visit
@param Visit visit
@param Criteria criteria
<form action="messages" class="card padded stack" role="search" aria-label="This list">
  @template.part.hidden(Link.to("messages").with("port", visit.get("port")).with("group", visit.get("group")))
  <div class="search">
    @template.part.field("text", "Text in an id, a property" + (visit.operator() ? ", the body" : "")
        + " or the exception", visit.get("text"))
    <button class="primary">Search</button>
  </div>
  <details open="${criteria.hasAny("messageId", "correlationId", "property", "body", "queue", "place", "from", "to")}">
    <summary class="quiet">More filters</summary>
    <div class="fields filters">
      @template.part.field("messageId", "Message id", visit.get("messageId"))
      @template.part.field("correlationId", "Correlation id", visit.get("correlationId"))
      @template.part.field("property", "Property", visit.get("property"), "name or name=value")
      @if(visit.operator())@template.part.field("body", "Body text", visit.get("body"))@endif
      <label class="field">From
        <input type="datetime-local" step="1" name="from" data-instant="${visit.get("from")}"></label>
      <label class="field">Before
        <input type="datetime-local" step="1" name="to" data-instant="${visit.get("to")}"></label>
      @template.part.field("queue", "On queue", visit.get("queue"))
      <label class="field">Kind
        <select name="place">
          <option value="">All</option>
          <option value="BACKOUT" selected="${visit.get("place").equals("BACKOUT")}">Backed out</option>
          <option value="DEAD_LETTER" selected="${visit.get("place").equals("DEAD_LETTER")}">Dead letters</option>
        </select>
      </label>
    </div>
  </details>
</form>
