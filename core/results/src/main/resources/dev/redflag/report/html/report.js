"use strict";
(() => {
  const results = [...document.querySelectorAll(".result")];
  const form = document.getElementById("filter");
  const {words, kind, status} = form.elements;
  const texts = new Map();

  const visible = () => results.filter(result => !result.hidden);
  const focus = result => result?.querySelector("summary").focus();

  function textOf(result) {
    if (!texts.has(result)) {
      texts.set(result, result.textContent.toLowerCase());
    }
    return texts.get(result);
  }

  function filter() {
    const wanted = words.value.toLowerCase().split(/\s+/).filter(word => word);
    for (const result of results) {
      result.hidden = !(wanted.every(word => textOf(result).includes(word))
        && ["", result.dataset.kind].includes(kind.value)
        && ["", result.dataset.status].includes(status.value));
    }
    document.getElementById("shown").textContent = `${visible().length} of ${results.length} shown`;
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
    const list = visible();
    const at = list.indexOf(document.activeElement.closest(".result"));
    focus(at < 0 ? list.at(step > 0 ? 0 : -1) : list[at + step]);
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
    if (event.target.matches(".command button")) {
      copy(event.target);
    } else if (link?.dataset.status) {
      event.preventDefault();
      showOnly(link.dataset.status);
      focus(visible()[0]);
    } else if (link && reveal(link.hash.substring(1))) {
      event.preventDefault(); // The browser would take the focus from the result.
      history.pushState(null, "", link.hash);
    }
  });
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
