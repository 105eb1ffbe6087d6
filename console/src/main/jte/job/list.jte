<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.failure.JobPage
@import io.github.backstop.console.pages.failure.JobsServlet
@import io.github.backstop.console.pages.html.Format
@import io.github.backstop.console.pages.html.Link
@param JobsServlet.Recent page
@template.layout.page(visit = page.visit(), title = "Jobs", section = "jobs", content = @`
  <div class="heading">
    <h1>Jobs</h1>
    <p class="quiet">Recent resends, redrives, moves, deletes and edits of all servers that share the journal.
      Older ones are in the <a href="history?kind=ACTION">audit</a>.</p>
  </div>
  <div id="live" class="card" data-part="jobs">
    @if(!page.problem().isEmpty())
      <div class="padded stack" data-key="incomplete">
        <p class="notice warn"><b>The list is incomplete:</b> it has only this server's latest jobs.
          <bdi>${page.problem()}</bdi></p>
      </div>
    @elseif(page.jobs().isEmpty())
      <p class="empty">No jobs. Start one from the <a href="failures">failed messages</a>.</p>
    @endif
    @if(!page.jobs().isEmpty())
      <table>
        <thead>
          <tr><th>Job</th><th>State</th><th class="number">Done</th><th>Port</th><th>Messages</th><th>Started</th></tr>
        </thead>
        <tbody>
        @for(JobPage job : page.jobs())
          <tr data-key="${job.status().id()}">
            <th scope="row" class="tight"><a href="${job.href()}">${job.title()}</a>
              <code class="quiet" title="${job.status().id()}">${job.shortId()}</code></th>
            <td><span class="badge ${job.tone()}">${job.state()}</span></td>
            <td class="number" data-label="${job.doneLabel()}">${Format.number(job.status().done())}</td>
            <td class="tight"><span class="clip">
              @for(String port : job.ports())<a href="${Link.port(port).href()}">${port}</a> @endfor
            </span></td>
            <td class="fill">
              @if(!job.handledMessages().isEmpty())
                <p>${job.status().total() > 1 ? "The last: " : ""}
                  @template.job.message(page.visit(), job.handledMessages().get(0))</p>
              @endif
              <p class="quiet">${job.status().note()}</p>
            </td>
            <td class="tight">@template.part.time(job.status().started())
              <bdi class="quiet">${job.status().operator()}</bdi></td>
          </tr>
        @endfor
        </tbody>
      </table>
    @endif
  </div>
`)
