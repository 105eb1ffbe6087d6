<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.port.PortOrder
@param PortOrder order
@param String column
@param String label
@param String style = ""
@param String hint = null
<th class="${style}" title="${hint}" aria-sort="${column.equals(order.column()) ? order.direction() : null}">
  <a href="${order.href(column)}">${label}</a>
</th>
