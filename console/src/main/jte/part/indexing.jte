<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.failures.Freshness
@param Freshness freshness
@if(freshness.indexing())
  <p class="indexing info" data-key="indexing">Reading the queues. Counts and lists may be incomplete.</p>
@endif
