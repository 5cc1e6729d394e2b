// Keeps the page updating under Chrome's automatic translation.
//
// The translator replaces text nodes by <font> elements, and the app goes on changing the nodes that are gone. So before the app
// touches an element that was translated, that element gets its own nodes back. The translator then sees new text.

// The app's children of each translated element, and the element of each of those children.
const originals = new WeakMap();
const homes = new WeakMap();
const isFont = (node) => node.nodeName === 'FONT';
const { insertBefore, removeChild } = Node.prototype;
let isGuarding = false;
let isTranslating = false;

// Returns an element's children as they were before these changes.
function undo(parent, records) {
  let nodes = [...parent.childNodes];
  for (const { addedNodes, removedNodes, previousSibling } of records.filter((it) => it.target === parent).reverse()) {
    nodes = nodes.filter((node) => ![...addedNodes].includes(node));
    nodes.splice(nodes.indexOf(previousSibling) + 1, 0, ...removedNodes);
  }
  return nodes;
}

function remember(records) {
  for (const { target, addedNodes } of records) {
    if (!Array.prototype.some.call(addedNodes, isFont) || originals.has(target)) continue;
    originals.set(target, undo(target, records));
    originals.get(target).forEach((node) => homes.set(node, target));
    if (!isGuarding) guardChanges();
  }
}

// Moves only what is out of place, so that a field keeps its focus.
function restore(parent) {
  const nodes = originals.get(parent);
  if (!nodes) return;
  originals.delete(parent);
  [...parent.childNodes].filter((node) => !nodes.includes(node)).forEach((node) => removeChild.call(parent, node));
  nodes.forEach((node, at) => node === parent.childNodes[at] || insertBefore.call(parent, node, parent.childNodes[at]));
}

// Wraps the three ways in which Yew changes a tree. An extension's translator may use them too.
function guardChanges() {
  isGuarding = true;
  for (const change of [insertBefore, removeChild]) {
    Node.prototype[change.name] = function (node, ...rest) {
      if (isFont(node)) {
        isTranslating = true;
        queueMicrotask(() => (isTranslating = false));
      }
      if (!isTranslating) [this, homes.get(node)].forEach(restore);
      return change.call(this, node, ...rest);
    };
  }
  const { set } = Object.getOwnPropertyDescriptor(Node.prototype, 'nodeValue');
  Object.defineProperty(Node.prototype, 'nodeValue', {
    set(text) {
      restore(homes.get(this));
      set.call(this, text);
    },
  });
}

new MutationObserver(remember).observe(document.body, { childList: true, subtree: true });
