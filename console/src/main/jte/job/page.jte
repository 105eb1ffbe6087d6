<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.JobStatus
@import io.github.backstop.console.pages.failure.JobPage
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@param JobPage job
!{JobStatus status = job.status();}
@template.layout.page(visit = job.visit(), title = job.title(), section = "jobs", content = @`
  <div class="sheet">
    <p class="crumbs"><a href="jobs">Jobs</a></p>
    <div id="live" data-part="${job.isLive() ? job.href() : null}" data-title="${job.state()}: ${job.title()}">
      <div class="heading" data-status="${job.title()}: ${Format.label(status.state().name())}">
        <h1>${job.title()}</h1>
        <span class="badge ${job.tone()}">${job.state()}</span>
        @if(job.isRunning() && job.visit().operator())
          <p class="buttons"><button data-action="cancel-job" data-key="${status.id()}">Cancel job</button></p>
        @endif
      </div>
      @if(job.newFailures() > 0)
        <p id="new-failures" class="notice warn" data-key="new-failures">
          <a href="${job.newFailuresHref()}">${Format.count(job.newFailures(), "message")} failed</a>
          since this job started. Check whether the resent messages failed again.
        </p>
      @endif
      <div class="card padded stack ${job.tone()}">
        <progress value="${job.handled()}" max="${Math.max(1, status.total())}" aria-label="Progress"></progress>
        <dl class="numbers">
          <div><dt>${job.doneLabel()}</dt><dd id="done">${Format.number(status.done())}</dd></div>
          <div><dt>Refused</dt><dd>${Format.number(status.refused())}</dd></div>
          <div><dt>Already gone</dt><dd>${Format.number(status.gone())}</dd></div>
          <div><dt>Remaining</dt><dd>${Format.number(status.total() - job.handled())}</dd></div>
        </dl>
        @if(!status.note().isEmpty())<p class="notice">${status.note()}</p>@endif
        <dl class="facts">
          @template.job.targets(status.targets())
          <dt>Started</dt><dd>@template.part.time(status.started()) by <bdi>${status.operator()}</bdi></dd>
          @if(status.ended().isPresent())<dt>Ended</dt><dd>@template.part.time(status.ended().get())</dd>@endif
        </dl>
      </div>
    </div>
    <p class="buttons">
      <a class="button" href="failures">Back to failed messages</a>
      <a class="button" href="${Link.to("history").with("job", status.id()).href()}">Audit of this job</a>
    </p>
  </div>
`)
