"use strict";
(() => {
  const results = [...document.querySelectorAll(".result")];
  const form = document.getElementById("filter");
  const {words, kind, status} = form.elements;
  const list = document.getElementById("list");
  const elsewhere = document.getElementById("elsewhere");
  const lines = [...document.querySelectorAll("#account :is(li, p, td:first-child, .untested > summary)")]
    .filter(line => !line.closest(".body, li li"));
  const texts = new Map();

  const visible = () => [...list.children].filter(result => !result.hidden);
  const focus = result => result?.querySelector("summary").focus();
  const wanted = () => words.value.toLowerCase().split(/\s+/).filter(word => word);
  const quoted = word => word.replace(/[^\w]/g, "\\$&");

  function textOf(element) {
    if (!texts.has(element)) {
      texts.set(element, element.textContent.replaceAll("\n", " ").toLowerCase());
    }
    return texts.get(element);
  }

  // A word in the title counts more than one in the body, and a whole name more than a part.
  function relevanceOf(result, names) {
    const title = textOf(result.firstElementChild);
    return names.reduce((sum, [word, whole]) =>
      sum + (whole.test(title) ? 3 : title.includes(word) ? 2 : whole.test(textOf(result)) ? 1 : 0), 0);
  }

  function mark(element) {
    for (const hit of element.querySelectorAll(".hit")) {
      hit.replaceWith(hit.textContent);
    }
    element.normalize();
    if (wanted().length === 0) {
      return;
    }
    const pattern = new RegExp(`(${wanted().map(quoted).join("|")})`, "i");
    const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    const nodes = [];
    while (walker.nextNode()) {
      nodes.push(walker.currentNode);
    }
    for (const node of nodes.filter(each => pattern.test(each.data))) {
      node.replaceWith(...node.data.split(pattern).map((part, i) => i % 2 === 0 ? part
        : Object.assign(document.createElement("mark"), {className: "hit", textContent: part})));
    }
  }

  // A class without a result is not clean if the run has not checked it.
  function showElsewhere() {
    const matches = line => wanted().every(word => textOf(line).includes(word));
    const found = wanted().length === 0 ? [] : lines.filter(matches);
    elsewhere.replaceChildren(...found.slice(0, 10).map(line => {
      const heading = [...document.querySelectorAll("#account h2")]
        .findLast(each => each.compareDocumentPosition(line) & Node.DOCUMENT_POSITION_FOLLOWING);
      const names = [...line.querySelectorAll("li")].filter(matches).map(name => name.textContent);
      const parts = line.matches("td")
        ? [line.closest("details")?.firstElementChild, ...line.parentElement.cells]
        : [line.matches("li") ? line.firstChild : line];
      const item = document.createElement("li");
      item.append(
        Object.assign(document.createElement("a"), {href: `#${heading.id}`, textContent: heading.textContent}),
        ": ", [...parts.map(part => part?.textContent), ...names.slice(0, 3)].filter(text => text).join(" · "));
      return item;
    }));
    elsewhere.hidden = found.length === 0;
    mark(elsewhere);
    return found.length;
  }

  function filter() {
    const names = wanted().map(word => [word, new RegExp(`(?<!\\w)${quoted(word)}(?!\\w)`)]);
    for (const result of results) {
      result.hidden = !(names.every(([word]) => textOf(result).includes(word))
        && ["", result.dataset.kind].includes(kind.value)
        && ["", result.dataset.status].includes(status.value));
      mark(result.open ? result : result.firstElementChild);
    }
    const ranked = results.map(result => [result, relevanceOf(result, names)])
      .sort((one, other) => other[1] - one[1]).map(([result]) => result);
    const children = [...list.children];
    if (ranked.some((result, i) => result !== children[i])) {
      const focused = document.activeElement;
      list.append(...ranked);
      focused.focus();
    }
    const more = showElsewhere();
    document.getElementById("shown").textContent = `${visible().length} of ${results.length} shown`
      + (more === 0 ? "" : `, and ${more} ${more === 1 ? "line" : "lines"} on what was checked`);
  }

  function showOnly(wantedStatus) {
    words.value = kind.value = "";
    status.value = wantedStatus;
    filter();
  }

  function reveal(id) {
    const target = document.getElementById(id);
    const result = target?.closest(".result");
    if (result) {
      if (result.hidden) {
        showOnly("");
      }
      result.open = target.open = true;
      target.scrollIntoView();
      focus(target);
    }
    return Boolean(result);
  }

  function move(step) {
    const shown = visible();
    const at = shown.indexOf(document.activeElement.closest(".result"));
    focus(at < 0 ? shown.at(step > 0 ? 0 : -1) : shown[at + step]);
  }

  function close() {
    const result = document.activeElement.closest(".result");
    if (result?.open) {
      result.open = false;
      focus(result);
    } else {
      showOnly("");
    }
  }

  function toggleAll() {
    const open = visible().some(result => !result.open);
    visible().forEach(result => result.open = open);
  }

  function copy(button) {
    getSelection().selectAllChildren(button.previousElementSibling);
    button.textContent = document.execCommand("copy") ? "Copied" : "Selected";
    for (const type of ["blur", "mouseleave"]) {
      button.addEventListener(type, () => button.textContent = "Copy", {once: true});
    }
  }

  document.addEventListener("keydown", event => {
    const inForm = {Escape: close, Enter: event.target === words ? () => focus(visible()[0]) : null};
    const inList = {Escape: close, "/": () => words.focus(), j: () => move(1), k: () => move(-1), e: toggleAll};
    const action = (event.target.matches("input, select") ? inForm : inList)[event.key];
    if (action && !event.ctrlKey && !event.metaKey && !event.altKey) {
      event.preventDefault();
      action();
    }
  });
  document.addEventListener("click", event => {
    const link = event.target.closest("a[href^='#']");
    const origin = link?.closest(".result");
    if (event.target.matches(".command button")) {
      copy(event.target);
    } else if (link?.dataset.status) {
      event.preventDefault();
      showOnly(link.dataset.status);
      focus(visible()[0]);
    } else if (link && reveal(link.hash.substring(1))) {
      event.preventDefault(); // The browser would take the focus from the result.
      if (origin) {
        history.replaceState(null, "", `#${origin.id}`);
      }
      history.pushState(null, "", link.hash);
    }
  });
  list.addEventListener("toggle", event => event.target.matches(".result[open]") && mark(event.target), true);
  addEventListener("pageshow", () => setTimeout(filter)); // The browser restores the form last.
  form.addEventListener("input", filter);
  form.addEventListener("change", filter);
  form.addEventListener("submit", event => event.preventDefault());
  form.addEventListener("reset", () => showOnly(""));
  for (const type of ["load", "hashchange"]) {
    addEventListener(type, () => reveal(location.hash.substring(1)));
  }

  document.querySelectorAll("#filter, .command button").forEach(control => control.hidden = false);
  filter();
})();
