<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.port.internal.cause.Variant
@param Variant variant
@if(!variant.codes().isEmpty())<p class="toned warn">${variant.codes()}</p>@endif
@if(variant.holdsOtherTexts())<p class="quiet">Various texts, such as:</p>@endif
