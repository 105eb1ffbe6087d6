<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.port.ActivityChart
@param ActivityChart chart
<svg class="chart" viewBox="0 0 120 20" preserveAspectRatio="none" role="img">
  <title>${chart.label()}</title>
  <path class="commits" d="${chart.commits()}"></path>
  <path class="failures" d="${chart.failures()}"></path>
</svg>
