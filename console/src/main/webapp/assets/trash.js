// SPDX-License-Identifier: Apache-2.0
import { post } from "./api.js";
import { confirmed } from "./dialogs.js";

// Posts a delete or an edit. If the trash queue cannot be used, the operator may choose to do without it.
export async function postKeeping(verb, path, body) {
  const answer = await post(path, body);
  const permanently = answer.noTrash && await confirmed({
    title: `${verb} permanently?`,
    text: `${answer.message} Without the trash, nothing can be brought back.`,
    yes: `${verb} permanently`,
  });
  if (!permanently) return answer;
  return { ...await post(`${path}${path.includes("?") ? "&" : "?"}permanently=true`, body), permanently };
}
