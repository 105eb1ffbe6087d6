<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.fleet.member.Diagnosis
@param Diagnosis diagnosis
<p>@template.part.sentence(Diagnosis.sentence(diagnosis.outlook()))</p>
<p><b>Next:</b> <bdi>${Diagnosis.sentence(diagnosis.action())}</bdi></p>
