<%-- SPDX-License-Identifier: Apache-2.0 --%>
@param String name
@param String label
@param String value = ""
@param String hint = ""
<label class="field">${label}
  <input id="${name}" name="${name}" value="${value}" placeholder="${hint}" spellcheck="false" autocomplete="off">
</label>
