// Replaces the regions of the page that change, and animates the path of an order. Everything else works without scripts.

const waiting = new Map();

function changedFields(region) {
  return [...region.querySelectorAll("input, textarea")]
    .filter((field) => field.value !== field.defaultValue || field.checked !== field.defaultChecked);
}

/** A reader uses a region if it has the focus, a selection, an open detail or a changed field. */
function isInUse(region) {
  const selection = getSelection();
  return changedFields(region).length > 0 || region.contains(document.activeElement) || region.querySelector("details[open]") !== null ||
    (!selection.isCollapsed && region.contains(selection.anchorNode));
}

function replace(id, html) {
  const region = document.getElementById(id);
  if (!region) return;
  waiting.delete(id);
  const typed = changedFields(region);
  region.innerHTML = html;
  for (const { name, value, checked, form } of typed) {
    const field = region.querySelector(`[name="${name}"]:not([type=hidden])`);
    // The new form can be for another product, which must not get the name and the stock that were entered for the old one.
    // A typed SKU is the form's first field, so it is restored before the SKUs are compared.
    const isSameProduct = field?.form?.elements.product?.value === form?.elements.product?.value;
    if (field && (name === "product" || isSameProduct)) Object.assign(field, { value, checked });
  }
  if (id === "latest") animateOrder();
}

// Updates wait during a click, because it is lost if its target moves or is replaced.
const held = new Map();
let holdTimer;
function hold(milliseconds) {
  clearTimeout(holdTimer);
  holdTimer = setTimeout(() => {
    holdTimer = undefined;
    for (const [id, html] of held) receive({ id, html });
    held.clear();
  }, milliseconds);
}
// The page gets no event if a menu opens, so the first wait is limited. On a touch screen, the click follows a little later.
addEventListener("pointerdown", () => hold(10000));
for (const type of ["pointerup", "pointercancel", "contextmenu"]) addEventListener(type, () => hold(300));

function receive({ id, html }) {
  if (holdTimer) return held.set(id, html);
  const region = document.getElementById(id);
  if (!region) return;
  if (!isInUse(region)) return replace(id, html);
  waiting.set(id, html);
  if (region.querySelector(".changed")) return;
  const button = document.createElement("button");
  button.className = "changed";
  button.textContent = "Show new data";
  button.addEventListener("click", () => replace(id, waiting.get(id)));
  region.prepend(button);
}

// One stream per page, because browsers open at most six connections to a host. A hidden page needs none.
const status = document.getElementById("connection");
let stream;
let retry;
function connect() {
  clearTimeout(retry);
  stream?.close();
  stream = undefined;
  if (document.hidden || !document.body.dataset.stream) return;
  stream = new EventSource(document.body.dataset.stream);
  stream.onopen = () => { status.textContent = "● live"; };
  stream.onerror = () => {
    status.textContent = "○ reconnecting…";
    // The browser gives up after an error status, such as the 502 of a proxy while the dashboard restarts.
    if (stream.readyState === EventSource.CLOSED) retry = setTimeout(connect, 2000);
  };
  stream.addEventListener("region", (event) => receive(JSON.parse(event.data)));
}
document.addEventListener("visibilitychange", connect);
connect();

/** An order takes about 30 ms. This shows its steps slowly; the real times are in the text. */
let shownOrder;
function animateOrder() {
  const order = document.querySelector("[data-order]")?.dataset.order;
  if (!order || order === shownOrder || matchMedia("(prefers-reduced-motion: reduce)").matches) return;
  shownOrder = order;
  // On the body, because the diagram itself is replaced every second.
  ["request", "outbox", "exchange", "services", "", ""].forEach((step, index) => {
    setTimeout(() => { document.body.dataset.passing = step; }, index * 800);
  });
}
animateOrder();

// The token in the address is in the cookie now.
if (location.search.includes("token=")) {
  const address = new URL(location.href);
  address.searchParams.delete("token");
  history.replaceState(null, "", address);
}

document.addEventListener("keydown", (event) => {
  if (event.target.matches("input, textarea") || event.ctrlKey || event.metaKey || event.altKey) return;
  const link = { j: "[rel=next]", k: "[rel=prev]" }[event.key];
  if (link) document.querySelector(link)?.click();
  if (event.key === "/") {
    event.preventDefault();
    document.getElementById("search").focus();
  }
});
