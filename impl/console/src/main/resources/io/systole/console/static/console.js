// Keeps a page current. The server renders all content; this script only exchanges it.
"use strict";

const SILENCE_MILLIS = 5000; // The server sends an event every 2 s.
const RETRY_MILLIS = 1000;
const REFRESH_MILLIS = 10000; // Some facts change without the CIB.
const PART_PAUSE_MILLIS = 2000;
const TYPING_MILLIS = 150;
const PATIENCE_MILLIS = 60000;

const body = document.body;
const byId = (id) => document.getElementById(id);
const pause = (millis) => new Promise((resolve) => setTimeout(resolve, millis));

// Exchanging content. Elements that stay are kept, and with them focus, scrolling and typed text.

function keyOf(node) {
  return node.nodeName + "#" + (node.getAttribute?.("id") ?? node.getAttribute?.("name") ?? "");
}

function mergeChildren(old, fresh) {
  const candidates = Map.groupBy(old.childNodes, keyOf);
  const wanted = [...fresh.childNodes].map((node) => {
    const kept = candidates.get(keyOf(node))?.shift();
    if (!kept && node.classList?.contains("tile")) node.classList.add("arrived");
    return kept ? merge(kept, node) : node;
  });
  candidates.forEach((unused) => unused.forEach((node) => node.remove()));
  const focused = document.activeElement;
  wanted.forEach((node, place) => {
    if (old.childNodes[place] !== node) old.insertBefore(node, old.childNodes[place] ?? null);
  });
  if (focused !== document.activeElement && focused?.isConnected) {
    focused.focus({ preventScroll: true });
  }
}

function merge(old, fresh) {
  if (old.nodeType !== Node.ELEMENT_NODE) {
    if (old.nodeValue !== fresh.nodeValue) old.nodeValue = fresh.nodeValue;
    return old;
  }
  const loadsItself = ["data-part", "data-stream"].some(
    (name) => old.hasAttribute(name) && old.getAttribute(name) === fresh.getAttribute(name));
  if (loadsItself) return old;
  for (const name of new Set([...old.getAttributeNames(), ...fresh.getAttributeNames()])) {
    const value = fresh.getAttribute(name);
    if (name === "open" || value === old.getAttribute(name)) continue;
    if (value === null) old.removeAttribute(name);
    else old.setAttribute(name, value);
  }
  mergeChildren(old, fresh);
  return old;
}

function parse(markup) {
  const page = new DOMParser().parseFromString(markup, "text/html");
  showTimes(page);
  return page;
}

function showPage(markup) {
  const page = parse(markup);
  for (const id of ["source", "main"]) {
    if (byId(id) && page.getElementById(id)) mergeChildren(byId(id), page.getElementById(id));
  }
  document.title = page.title;
  loadParts();
}

async function load(address, options) {
  const response = await fetch(address, options ?? { signal: AbortSignal.timeout(PATIENCE_MILLIS) });
  if (response.redirected) {
    // The session has ended. The server sends the browser to the login and back.
    location.reload();
    throw new Error("The session has ended.");
  }
  return response;
}

// Makes a task that never runs twice at once, and runs once more if it was asked for meanwhile.
function coalesced(task) {
  let running = false;
  let wanted = false;
  return async () => {
    wanted = true;
    if (running) return;
    running = true;
    try {
      while (wanted) {
        wanted = false;
        await task();
      }
    } finally {
      running = false;
    }
  };
}

const refresh = coalesced(async () => {
  try {
    const address = location.href;
    const markup = await (await load(address)).text();
    if (address === location.href) showPage(markup);
  } catch {
    showLost("The page could not be loaded.");
  }
});

// Parts that take long are loaded by themselves.

const loaded = new WeakMap();

const loadSlowParts = coalesced(async () => {
  for (const part of document.querySelectorAll("[data-part]")) {
    if (part.closest("[data-once]") && loaded.has(part)) continue;
    try {
      const response = await load(part.dataset.part);
      if (!response.ok) throw new Error(response.statusText);
      mergeChildren(part, parse(await response.text()).body);
      loaded.set(part, true);
    } catch {
      if (!loaded.has(part)) part.firstChild.textContent = "This part could not be loaded yet.";
    }
  }
  await pause(PART_PAUSE_MILLIS);
});

let stream = null;

function loadStream(part) {
  if (loaded.get(part) === part.dataset.stream) return;
  loaded.set(part, part.dataset.stream);
  stream?.close();
  const own = (stream = new EventSource(part.dataset.stream));
  own.addEventListener("progress", (event) => (part.querySelector("progress").value = event.data));
  own.addEventListener("result", (event) => {
    own.close();
    mergeChildren(part, parse(JSON.parse(event.data)).body);
  });
  own.addEventListener("error", () => {
    own.close();
    loaded.delete(part);
  });
}

function loadParts() {
  loadSlowParts();
  document.querySelectorAll("[data-stream]").forEach(loadStream);
}

// The connection. A hidden tab has none, because a browser allows only six per server.

let events = null;
let timer = 0;

function showLost(reason) {
  if (!byId("lost")) return;
  byId("lost").hidden = reason === null;
  byId("lost-reason").textContent = reason ?? "";
  body.classList.toggle("disconnected", reason !== null);
  body.classList.toggle("connected", reason === null);
}

function disconnect() {
  clearTimeout(timer);
  events?.close();
}

function reconnect() {
  disconnect();
  showLost("");
  timer = setTimeout(connect, RETRY_MILLIS);
}

function connect() {
  disconnect();
  if (document.hidden) return;
  let available = false;
  const expectMore = () => {
    clearTimeout(timer);
    timer = setTimeout(reconnect, SILENCE_MILLIS);
  };
  events = new EventSource("/api/v1/events");
  expectMore();
  events.addEventListener("change", () => {
    available = true;
    expectMore();
    showLost(null);
    if ("live" in body.dataset) refresh();
  });
  events.addEventListener("alive", () => {
    expectMore();
    if (available && body.classList.contains("disconnected")) connect();
  });
  events.addEventListener("unavailable", (event) => {
    const failure = JSON.parse(event.data);
    available = false;
    expectMore();
    if (/^not.?allowed$/i.test(failure.kind)) refresh();
    else showLost("Its daemons do not answer.");
  });
  events.addEventListener("expired", () => location.reload());
  events.addEventListener("error", () => {
    // The server has answered and refused, for example after its restart.
    if (events.readyState === EventSource.CLOSED) load("/parts/history").catch(() => showLost(""));
    reconnect();
  });
}

// Times are relative, with the exact time and zone beside them.

const relative = new Intl.RelativeTimeFormat("en", { style: "short" });
const clock = new Intl.DateTimeFormat("en-GB", { timeStyle: "long" });
const calendar = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeStyle: "long" });
const BRIEF = {
  minute: new Intl.DateTimeFormat("en-GB", { timeStyle: "short" }),
  day: new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short" }),
};
const UNITS = [["day", 86400], ["hour", 3600], ["minute", 60], ["second", 1]];

function showTimes(root) {
  for (const element of root.querySelectorAll("time")) {
    const time = new Date(element.dateTime);
    const seconds = Math.trunc((time - Date.now()) / 1000);
    const [unit, length] = UNITS.find(([, size]) => Math.abs(seconds) >= size) ?? [];
    const today = time.toDateString() === new Date().toDateString();
    const words = unit ? relative.format(Math.trunc(seconds / length), unit) : "just now";
    const text = BRIEF[element.dataset.brief]?.format(time)
      ?? `${words} (${(today ? clock : calendar).format(time)})`;
    if (element.textContent !== text) element.textContent = text;
  }
}

// Forms. A filter changes the address. An action stays on its page, so typed secrets stay there.

function applyFilter(form) {
  const fields = [...new FormData(form)].filter(([, value]) => value !== "");
  const query = new URLSearchParams(fields).toString();
  history.replaceState(null, "", form.getAttribute("action") + (query ? "?" + query : ""));
  refresh();
}

async function submitInPlace(form, button) {
  if (form.ariaBusy === "true") return;
  const fields = new URLSearchParams(new FormData(form, button));
  form.ariaBusy = "true";
  body.classList.add("loading");
  try {
    const response = await load(form.getAttribute("action"), { method: "POST", body: fields });
    showPage(await response.text());
    // A collected edit leads to the list, which a reload must show again.
    const address = document.querySelector("[data-address]")?.dataset.address;
    if (address) history.replaceState(null, "", address);
    (byId("outcome") ?? byId("main")).focus();
  } catch {
    byId("outcome").textContent =
      "No answer has arrived. See in the history whether the change was applied.";
  } finally {
    form.ariaBusy = null;
    body.classList.remove("loading");
  }
}

let typing = 0;

document.addEventListener("input", ({ target }) => {
  if (!target.form?.hasAttribute("data-instant")) return;
  if (target.type === "text") return;
  clearTimeout(typing);
  typing = setTimeout(() => applyFilter(target.form), TYPING_MILLIS);
});

document.addEventListener("submit", (event) => {
  const form = event.target;
  if (form.hasAttribute("data-instant")) applyFilter(form);
  else if (form.hasAttribute("data-in-place")) submitInPlace(form, event.submitter);
  else return;
  event.preventDefault();
});

showTimes(document);
setInterval(() => showTimes(document), 1000);
loadParts();
if ("connect" in body.dataset) {
  connect();
  document.addEventListener("visibilitychange", connect);
  addEventListener("pagehide", disconnect);
  setInterval(() => {
    if ("live" in body.dataset && !document.hidden && body.classList.contains("connected")) refresh();
  }, REFRESH_MILLIS);
}
