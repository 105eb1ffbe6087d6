// SPDX-License-Identifier: Apache-2.0
import { confirmed, count, dismissToast, toast } from "./dialogs.js";
import { jobActions } from "./job-actions.js";
import { portActions } from "./port-actions.js?v=6";
import { loadList, poll, startRegions } from "./regions.js";
import { selectAll, selected, showSelection } from "./selection.js";
import { localizeTimeFields, localizeTimes } from "./times.js";

const actions = { ...portActions, ...jobActions };
const pending = new Set();

// While a confirmation is open, a refresh may give the button another message or remove it.
function snapshot(button) {
  const { port, next, ordered } = button.closest("[data-port]")?.dataset ?? {};
  return { ...button.dataset, port, next, ordered, form: button.form };
}

document.addEventListener("click", async ({ target }) => {
  const button = target.closest("button[data-action]");
  if (!button || pending.has(button)) return;
  pending.add(button);
  document.body.classList.add("busy");
  try {
    const answer = await actions[button.dataset.action](snapshot(button));
    if (answer) toast(answer);
  } finally {
    pending.delete(button);
    document.body.classList.toggle("busy", pending.size > 0);
  }
  loadList();
  poll();
});

// Browsers offer the clipboard only over HTTPS or on localhost. Elsewhere the command is selected instead.
document.addEventListener("click", async ({ target }) => {
  if (!target.matches("button[data-copy]")) return;
  const command = target.previousElementSibling;
  getSelection().selectAllChildren(command);
  try {
    await navigator.clipboard.writeText(command.textContent);
    toast({ ok: true, message: "The command was copied." });
  } catch {
    toast({ ok: false, message: "The browser refused the clipboard. The command is selected, so copy it by hand." });
  }
});

document.querySelector("[data-back]")?.addEventListener("click", (event) => {
  if (history.length < 2 || !document.referrer.startsWith(location.origin)) return;
  event.preventDefault();
  history.back();
});

document.addEventListener("click", async (event) => {
  const link = event.target.closest(".selectable a[data-page]");
  if (!link || selected().length === 0) return;
  event.preventDefault();
  if (await confirmed({
    title: `Drop your selection of ${count(selected().length, "message")}?`,
    text: "A selection covers one page. To use it, choose Resend, Move, Export or Delete before you turn the page.",
    yes: "Turn the page",
    danger: false,
  })) location.assign(link.href);
});

// Enter in a field must not start a job, nor reload its form.
document.addEventListener("submit", (event) => event.target.dataset.verb && event.preventDefault());
document.addEventListener("change", ({ target }) => {
  if (target.id === "select-all") selectAll(target.checked);
  showSelection();
});
document.addEventListener("regionchange", showSelection);
window.addEventListener("pageshow", ({ persisted }) => {
  // After Back, a list from the browser's cache would still show and tick the messages that have been deleted.
  if (persisted && document.getElementById("select-all")) {
    selectAll(false);
    location.reload();
  }
  showSelection();
});
document.getElementById("dismiss").addEventListener("click", dismissToast);

localizeTimes(document);
localizeTimeFields();
startRegions();
