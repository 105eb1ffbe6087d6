// SPDX-License-Identifier: Apache-2.0
// The server writes UTC instants. Only the browser knows the reader's time zone.

export const clock = new Intl.DateTimeFormat(undefined, { timeStyle: "medium" });
const calendar = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "medium" });

export function localizeTimes(root) {
  const today = new Date().toDateString();
  for (const element of root.querySelectorAll("time")) {
    const date = new Date(element.dateTime);
    if (Number.isNaN(date.getTime())) continue;
    element.textContent = (date.toDateString() === today ? clock : calendar).format(date);
    element.title = element.dateTime;
  }
}

// A time field shows local time and submits an instant, so a shared URL means the same in every zone.
export function localizeTimeFields() {
  for (const field of document.querySelectorAll("input[type=datetime-local]")) {
    if (field.dataset.instant) {
      const date = new Date(field.dataset.instant);
      field.value = new Date(date - date.getTimezoneOffset() * 60000).toISOString().slice(0, 19);
    }
    field.form.addEventListener("formdata", ({ formData }) => {
      if (field.value) formData.set(field.name, new Date(field.value).toISOString());
    });
  }
}
