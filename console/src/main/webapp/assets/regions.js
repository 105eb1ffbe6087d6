// SPDX-License-Identifier: Apache-2.0
// A region is an element that the server renders at the URL in its data-part. #live is polled. #list costs a request
// to the queue manager, so it is loaded only with the page, after a change, and while the queues are still being read.
// #live tells of a change of the queues in its data-queues.
// A region's URL never changes: another view is another page.

import { morph } from "./morph.js";
import { clock, localizeTimes } from "./times.js";

const POLL_MS = 2000;
const PROGRESS_POLL_MS = 500;
const POLL_TIMEOUT_MS = 15000;
const latestRequest = new Map();
let lastAnswer = new Date();
let timer = 0;
let listTimer = 0;

async function load(region, timeout) {
  latestRequest.get(region.id)?.abort();
  const request = new AbortController();
  latestRequest.set(region.id, request);
  const deadline = timeout && setTimeout(() => request.abort(), timeout);
  try {
    const response = await fetch(region.dataset.part, { headers: { Accept: "text/html" }, signal: request.signal });
    if (response.status === 401 || response.redirected) {
      location.reload(); // the login page then returns to this view
      return;
    }
    const answer = new DOMParser().parseFromString(await response.text(), "text/html");
    if (latestRequest.get(region.id) === request) show(region, answer, response.status);
  } catch (failure) {
    if (latestRequest.get(region.id) === request) throw failure;
  } finally {
    clearTimeout(deadline);
  }
}

// A port's two regions are loaded at different times, so only the browser knows which messages both of them have.
function dropRepeatedMessages() {
  const above = new Set([...document.querySelectorAll("#live [data-listed]")].map(({ dataset }) => dataset.listed));
  for (const row of document.querySelectorAll("#list [data-queued]")) {
    if (!above.has(row.dataset.key)) continue;
    (row.matches(":only-child") ? row.closest("table") : row).remove();
    document.getElementById("listed-above").hidden = false;
  }
}

function show(region, answer, status) {
  const focused = document.activeElement;
  const around = ancestors(focused);
  const neighbours = around.filter((element) => element.matches("tr"))
    .flatMap((row) => [row.nextElementSibling, row.previousElementSibling]).filter(Boolean);
  localizeTimes(answer);
  const content = answer.getElementById(region.id);
  const problem = answer.querySelector(".problem");
  if (content) {
    morph(region, content);
  } else if (problem) {
    region.replaceChildren(problem);
  } else {
    throw new Error(`HTTP status ${status}`);
  }
  dropRepeatedMessages();
  document.dispatchEvent(new Event("regionchange"));
  if (region.contains(around.find((element) => element.isConnected))) keepFocus(focused, around, neighbours, region);
}

const ancestors = (element) => element ? [element, ...ancestors(element.parentElement)] : [];

// An action can move, disable or remove its own button. The next Tab then goes on from what is left around it: from
// the next row if its own has gone, and from the first words of a region, which is too large to show a focus.
// It is never another button, which a second Enter would press.
function keepFocus(focused, around, neighbours, region) {
  const usable = (element) => element.isConnected && !element.disabled && element.checkVisibility();
  let target = around.find(usable);
  if (target?.matches("tbody")) target = neighbours.find(usable)?.querySelector("a[href]") ?? target;
  if (target === region && focused !== region) target = [...region.querySelectorAll("h1, h2, p")].find(usable) ?? region;
  if (!target || target === document.activeElement) return;
  if (target.tabIndex < 0) target.tabIndex = -1;
  target.focus({ preventScroll: true });
}

export async function loadList() {
  const list = document.querySelector("#list[data-part]");
  if (!list) return;
  const { part } = list.dataset;
  clearTimeout(listTimer);
  try {
    await load(list);
    list.dataset.part = part; // a list of failed messages comes without it
    if (list.querySelector("[data-key=indexing]")) listTimer = setTimeout(loadList, POLL_MS);
  } catch (failure) {
    const problem = Object.assign(document.createElement("p"), { className: "problem" });
    problem.textContent = `The messages could not be loaded (${failure.message}). Reload the page to try again.`;
    list.replaceChildren(problem);
  }
}

function statuses(region) {
  return [...region.querySelectorAll("[data-status]")].map((element) => element.dataset.status);
}

function showConnection(live, online) {
  if (online) lastAnswer = new Date();
  document.body.classList.toggle("offline", !online);
  document.getElementById("offline").hidden = online;
  document.getElementById("last-answer").textContent = clock.format(lastAnswer);
  document.getElementById("freshness").textContent = !live.dataset.part ? "" : online ? "Live" : "Offline";
  if (live.dataset.title) document.title = `${online ? live.dataset.title : "Offline"} · Backstop`;
}

// Polling continues in a background tab, whose title is how an operator notices trouble.
function schedulePoll() {
  clearTimeout(timer);
  const delay = document.querySelector("#live .info progress") ? PROGRESS_POLL_MS : POLL_MS;
  timer = setTimeout(poll, document.hidden ? 5 * POLL_MS : delay);
}

export async function poll() {
  const live = document.querySelector("#live[data-part]");
  if (!live) return;
  clearTimeout(timer);
  const before = statuses(live);
  const { queues } = live.dataset;
  try {
    await load(live, POLL_TIMEOUT_MS);
    showConnection(live, true);
  } catch {
    showConnection(live, false);
  }
  const changes = statuses(live).filter((status) => !before.includes(status));
  if (changes.length > 0) document.getElementById("announcement").textContent = changes.join(". ");
  if (changes.length > 0 || live.dataset.queues !== queues) loadList();
  schedulePoll();
}

export function startRegions() {
  const live = document.getElementById("live");
  if (live) showConnection(live, true);
  document.addEventListener("visibilitychange", () => document.hidden || poll());
  loadList();
  schedulePoll();
}
