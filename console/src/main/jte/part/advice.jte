<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.fleet.member.Diagnosis
@param Diagnosis diagnosis
<p>@for(String clause : diagnosis.outlooks())@template.part.sentence(Diagnosis.sentence(clause)) @endfor</p>
@if(diagnosis.fix().commands().isEmpty())
  <p><b>Next:</b> <bdi>${Diagnosis.sentence(diagnosis.action())}</bdi></p>
@else
  @template.part.fix("Next:", diagnosis.fix().steps())
@endif
