// SPDX-License-Identifier: Apache-2.0
// The ticked rows of the page's table, and the buttons that need some.

const boxes = () => [...document.querySelectorAll("tbody .select input")];

export function selected() {
  return boxes().filter((box) => box.checked).map((box) => box.value);
}

export function selectAll(checked) {
  boxes().forEach((box) => { box.checked = checked; });
  showSelection();
}

export function showSelection() {
  const all = document.getElementById("select-all");
  if (!all) return;
  const count = selected().length;
  all.checked = count > 0 && count === boxes().length;
  all.indeterminate = count > 0 && !all.checked;
  document.getElementById("selection-count").textContent = count > 0 ? `${count} selected` : "";
  document.querySelectorAll("[data-selection]").forEach((button) => { button.disabled = count === 0; });
}
