<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.pages.port.Overview
@param Overview overview
@template.layout.page(visit = overview.visit(), title = overview.title(), section = "ports", content = @`
  @template.overview.table(overview)
`)
