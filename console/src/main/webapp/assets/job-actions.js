// SPDX-License-Identifier: Apache-2.0
// Actions on failed messages. Each resolves to the answer to show, if there is one.

import { fields, post, url } from "./api.js";
import { answerIn, confirmed } from "./dialogs.js";
import { postKeeping } from "./trash.js";

async function startJob(form, dryRun) {
  const needed = [...form.elements].filter((field) => !(dryRun && field.name === "confirm"));
  if (!needed.every((field) => field.reportValidity())) return;
  const parameters = fields(form);
  if (dryRun) {
    parameters.set("dryRun", true);
    parameters.delete("perSecond");
    parameters.delete("confirm");
  }
  form.querySelector("output").hidden = true;
  const path = `jobs/${form.dataset.verb}`;
  const job = await (dryRun ? post(path, parameters) : postKeeping("Delete", path, parameters));
  if (!job.ok) {
    answerIn(form, job);
  } else if (dryRun) {
    document.getElementById("live").dataset.part = `job?id=${encodeURIComponent(job.id)}`;
  } else {
    form.inert = true;
    location.replace(url(`job?id=${encodeURIComponent(job.id)}`));
  }
}

async function editAndResend({ form }) {
  if (!form.reportValidity()) return;
  const [file] = form.querySelector("input[type=file]").files;
  const editor = form.querySelector("textarea");
  const asText = form.querySelector("#binary")?.checked === false;
  const body = file ? new Blob([file], { type: asText ? "text/plain;charset=utf-8" : "application/octet-stream" })
    : editor.value.replaceAll("\n", editor.dataset.crlf === "crlf" ? "\r\n" : "\n");
  const answer = await postKeeping("Edit", `failed-message/edit-and-resend?${fields(form)}&convert=${!file}`, body);
  answerIn(form, answer);
  form.querySelector(".buttons").hidden = answer.ok;
  form.querySelector("#edited").hidden = !answer.ok;
}

async function cancel(kind, button) {
  const answer = await post(`${kind}/${encodeURIComponent(button.key)}/cancel`);
  return !answer.ok && answer;
}

// Shows the job that goes on: the same one after a resume, a new one after an undo.
async function showJob(path) {
  const job = await post(path);
  if (!job.ok) return job;
  location.assign(url(`job?id=${encodeURIComponent(job.id)}`));
}

const continueJob = (verb, button) => showJob(`jobs/${encodeURIComponent(button.key)}/${verb}`);

export const jobActions = {
  "start-job": ({ form }) => startJob(form, false),
  "dry-run": ({ form }) => startJob(form, true),
  "cancel-job": (button) => cancel("jobs", button),
  "resume-job": async (button) => await confirmed({
    title: "Resume this job?",
    text: "It goes on with the messages that it has not reached.",
    yes: "Resume",
    danger: false,
  }) && continueJob("resume", button),
  "undo-job": (button) => continueJob("undo", button),
  "restore-message": (button) => showJob(`deleted-message/restore?id=${encodeURIComponent(button.key)}`),
  "cancel-search": (button) => cancel("searches", button),
  "edit-and-resend": editAndResend,
};
