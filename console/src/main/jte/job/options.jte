<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.JobPlan
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.port.failure.Source
@import java.time.Duration
@import java.util.Optional
@param String verb
@param JobPlan plan
@param boolean anyQueue
@param Optional<Duration> undoPeriod
@if(verb.equals("export"))
  <p>The file contains headers and bodies. The messages stay on their queues.</p>
  <label class="field">File format
    <select name="format">
      <option value="backstop">Backstop</option>
      <option value="dmpmqmsg">IBM dmpmqmsg</option>
    </select>
  </label>
@else
  @if(verb.equals("delete"))
    <p class="notice warn"><b>You can undo this on the job's page for
      ${Format.count(undoPeriod.orElseThrow().toHours(), "hour")}.</b> An undo puts each message at the end of its
      queue, with BackoutCount 0. If the trash queue cannot be used, you are asked again.</p>
    <label><input type="checkbox" name="confirm" value="${plan.messages().code()}" autocomplete="off" required>
      Delete ${plan.count() == 1 ? "this message" : "these messages"}</label>
  @elseif(verb.equals("move"))
    <label class="field">Target queue<input id="target" name="target" required spellcheck="false"></label>
  @else
    <p>Fix the cause first. A resend of more than 10 messages to a queue stops if they keep failing.</p>
    @if(plan.needsTarget() > 0 && !anyQueue)
      <p class="notice warn">The origin of ${Format.count(plan.needsTarget(), "message")} is unknown.
        Only an operator of all ports can name a target.</p>
    @elseif(plan.needsTarget() > 0)
      <p class="notice warn">The origin of ${Format.count(plan.needsTarget(), "message")} is unknown.
        ${plan.possibleOrigins()}</p>
      @if(!plan.choices().isEmpty())
        <label class="field">Port that gets the messages of unknown origin
          <select id="origin" name="origin">
            <option value="">Choose a port, or name a queue below</option>
            @for(Source origin : plan.choices())<option value="${origin.port()}">${origin.description()}</option>@endfor
          </select>
        </label>
        @if(plan.needsTarget() > 1)
          <p>If several selected messages have the same id and content, only one is resent to this port.
            For publications, first search for the correlation id of the port's subscription: ID: and the DESTCORL that DISPLAY SUB shows.</p>
        @endif
      @endif
      <label class="field">Target queue for messages of unknown origin
        <input id="target" name="target" list="candidates" required="${plan.choices().isEmpty()}" spellcheck="false"
               autocomplete="off"></label>
      <datalist id="candidates">
        @for(String queue : plan.candidates())<option value="${queue}"></option>@endfor
      </datalist>
    @endif
  @endif
  @if(plan.count() > 1)
    <div class="fields">
      <label class="field">Message limit<input id="most" name="most" type="number" min="1" placeholder="All"></label>
      <label class="field">Messages per second
        <input id="perSecond" name="perSecond" type="number" min="0.001" step="any" placeholder="No limit"></label>
    </div>
  @endif
@endif
