<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.check.CheckServlet
@import io.github.backstop.console.check.ProblemGroup
@import io.github.backstop.fleet.ports.PortStory
@import java.util.List
@import java.util.Map
@param CheckServlet.Page page
@param ProblemGroup group
@param List<ProblemGroup.Case> shown
!{Map<ProblemGroup.Case, List<String>> cases = group.cases();}
@for(ProblemGroup.Case one : shown)
  !{List<String> subjects = cases.get(one);}
  <p class="wrap">
    @for(int i = 0; i < subjects.size(); i++)
      <b><a href="${page.href(subjects.get(i))}"><bdi>${i == 0 ? PortStory.capital(subjects.get(i)) : subjects.get(i)
          }</bdi></a>${i < subjects.size() - 1 ? "," : ":"}</b>
    @endfor
    @template.part.sentence(one.text()).
    @if(page.report().servers().size() > 1)<bdi class="quiet">On ${String.join(", ", one.servers())}</bdi>@endif
  </p>
  @if(!group.hasOneFix())@template.part.fix("Fix:", one.fix())@endif
@endfor
