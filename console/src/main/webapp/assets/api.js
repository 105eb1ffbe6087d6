// SPDX-License-Identifier: Apache-2.0
// Every change goes through the REST API, with the session's token.

export const url = (path) => new URL(`../${path}`, import.meta.url);

// Resolves to the API's answer with `ok`, `conflict`, `noTrash`, `job` and `diagnosis` added; never rejects.
export async function post(path, body) {
  try {
    const response = await fetch(url(`api/${path}`), {
      method: "POST",
      headers: {
        "X-Backstop-Token": document.getElementById("main").dataset.token,
        "X-Backstop-Audience": "page",
        Accept: "application/json",
      },
      body,
    });
    if (response.status === 401) return { ok: false, message: "Your session has ended. Reload the page to log in." };
    const diagnosis = response.headers.get("X-Backstop-Diagnosis");
    return {
      ...await response.json(),
      diagnosis: diagnosis && decodeURIComponent(diagnosis.replaceAll("+", " ")),
      ok: response.ok,
      conflict: response.status === 409,
      noTrash: response.headers.has("X-Backstop-No-Trash"),
      job: response.headers.get("X-Backstop-Job"),
    };
  } catch {
    return { ok: false, message: "No answer from the server. Check the history before you repeat the action." };
  }
}

// The API refuses empty values.
export function fields(form) {
  return new URLSearchParams([...new FormData(form)].filter(([, value]) => value.trim() !== ""));
}
