// SPDX-License-Identifier: Apache-2.0
// Updates a tree in place, so that focus, selected text, ticked boxes and opened details survive a refresh.

// Elements with different keys are never turned into each other: a tick must not pass to another row.
const key = (node) => `${node.nodeName} ${node.dataset?.key ?? ""}`;

export function morph(current, wanted) {
  if (current.isEqualNode(wanted)) return;
  if (current.nodeType !== Node.ELEMENT_NODE) {
    current.nodeValue = wanted.nodeValue;
    return;
  }
  morphAttributes(current, wanted);
  let next = current.firstChild;
  for (const child of [...wanted.childNodes]) {
    let match = next;
    while (match && key(match) !== key(child)) match = match.nextSibling;
    if (match) morph(match, child);
    if (match && match === next) {
      next = next.nextSibling;
    } else {
      current.insertBefore(match ?? child, next);
    }
  }
  while (next?.nextSibling) next.nextSibling.remove();
  next?.remove();
}

function morphAttributes(current, wanted) {
  for (const name of new Set([...current.getAttributeNames(), ...wanted.getAttributeNames()])) {
    const value = wanted.getAttribute(name);
    const holdsFocus = name === "tabindex" && current === document.activeElement;
    if (name === "open" || holdsFocus || value === current.getAttribute(name)) continue;
    if (value === null) {
      current.removeAttribute(name);
    } else {
      current.setAttribute(name, value);
    }
  }
}
