<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.FailureGroup
@import io.github.backstop.port.failure.Variant
@param FailureGroup group
!{Variant variant = group.cause().variant();}
<b><bdi>${group.cause().title()}</bdi></b>
@if(!variant.codes().isEmpty())<bdi>${variant.codes()}</bdi>@endif
@if(group.variants() > 1 || variant.holdsOtherTexts())
  <span>with various texts</span>
@elseif(!variant.pattern().isEmpty())
  <bdi class="pattern">${variant.pattern()}</bdi>
@endif
<code>${group.cause().frame()}</code>
