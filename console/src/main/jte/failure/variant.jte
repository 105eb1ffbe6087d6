<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.Variant
@param Variant variant
@if(!variant.codes().isEmpty())<span class="pill warn">${variant.codes()}</span>@endif
@if(variant.holdsOtherTexts())<span class="pill warn">various texts; for example:</span>@endif
