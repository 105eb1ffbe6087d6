<%-- SPDX-License-Identifier: Apache-2.0 --%>
@import io.github.backstop.console.explain.ExplainField
@import io.github.backstop.console.explain.ExplainServlet
@param ExplainServlet.Page page
@param ExplainField field
!{String value = page.visit().get(field.name());}
!{String inForce = page.inForce(field.name());}
<label class="field"><b>${field.label()}</b> <code>${field.name()}</code>
  @if(field.choices().isEmpty())
    <input id="${field.name()}" name="${field.name()}" value="${value}" placeholder="${inForce}" spellcheck="false"
           autocomplete="off">
  @else
    <select id="${field.name()}" name="${field.name()}">
      <option value="">Unchanged${value.isEmpty() && !inForce.isEmpty() ? ": " + field.inWords(inForce) : ""}</option>
      @for(ExplainField.Choice choice : field.choicesWith(value))
        <option value="${choice.value()}"
                selected="${choice.value().equalsIgnoreCase(value)}">${choice.label()}</option>
      @endfor
    </select>
  @endif
</label>
