<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.port.status.Reason
@param Reason reason
@if(!reason.details().isEmpty())
  <details><summary>Details</summary><p class="wrap quiet"><bdi>${reason.details()}</bdi></p></details>
@endif
