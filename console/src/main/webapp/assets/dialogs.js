// SPDX-License-Identifier: Apache-2.0

const TOAST_MS = 6000;
let toastTimer = 0;

// An error, or a message with a link, stays until it is dismissed. So does the diagnosis of a start that did not help.
export function toast({ ok: done, message, link, diagnosis }) {
  const ok = done && !diagnosis;
  const element = document.getElementById("toast");
  clearTimeout(toastTimer);
  element.className = ok ? "notice good" : "notice bad";
  element.hidden = false;
  element.querySelector("p").textContent = done && diagnosis ? diagnosis : message;
  if (link) {
    const anchor = Object.assign(document.createElement("a"), { href: link.href, textContent: link.text });
    element.querySelector("p").append(" ", anchor);
  } else if (ok) toastTimer = setTimeout(dismissToast, TOAST_MS);
}

export function dismissToast() {
  document.getElementById("toast").hidden = true;
}

// The answer to a form stays in that form.
export function answerIn(form, { ok, message }) {
  const output = form.querySelector("output");
  output.className = ok ? "notice info" : "problem";
  output.hidden = false;
  output.value = message;
}

export function confirmed({ title, text, yes, danger = true }) {
  const dialog = document.getElementById("confirm");
  document.getElementById("confirm-title").textContent = title;
  document.getElementById("confirm-text").textContent = text;
  document.getElementById("confirm-yes").textContent = yes;
  document.getElementById("confirm-yes").classList.toggle("danger", danger);
  dialog.returnValue = "";
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => resolve(dialog.returnValue === "yes"), { once: true });
  });
}

export function count(number, noun) {
  return `${Number(number).toLocaleString("en")} ${noun}${Number(number) === 1 ? "" : "s"}`;
}
