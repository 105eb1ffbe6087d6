<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import java.time.Instant
@import java.util.Optional
@param String words
@param Optional<Instant> expiry
@if(expiry.isPresent())<p class="toned bad">${words} @template.part.time(expiry.get())</p>@endif
