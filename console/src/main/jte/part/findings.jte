<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.check.CheckServlet
@import io.github.backstop.console.check.FixGroup
@import io.github.backstop.fleet.ports.PortStory
@import java.util.List
@import java.util.Map
@param CheckServlet.Page page
@param FixGroup group
!{Map<FixGroup.Case, List<String>> cases = group.cases();}
@for(FixGroup.Case one : cases.keySet())
  !{List<String> subjects = cases.get(one);}
  <p class="wrap">
    @for(int i = 0; i < subjects.size(); i++)
      <b><a href="${page.href(subjects.get(i))}"><bdi>${i == 0 ? PortStory.capital(subjects.get(i)) : subjects.get(i)
          }</bdi></a>${i < subjects.size() - 1 ? "," : ":"}</b>
    @endfor
    @template.part.sentence(one.text()).
    @if(!group.hasOneFix())<b>Fix:</b> ${one.remedy()}.@endif
    @if(page.report().servers().size() > 1)<bdi class="quiet">On ${String.join(", ", one.servers())}</bdi>@endif
    @if(!group.rules().equals(one.rule()))<code class="quiet">${one.rule()}</code>@endif
  </p>
@endfor
