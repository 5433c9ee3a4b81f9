"use strict";
// The search of every page. It loads the index and Fuse.js from the site when it is first opened.
(() => {
  const folder = document.currentScript.src, ownLab = document.currentScript.dataset.lab;
  const MAX_RESULTS = 30, TYPING_PAUSE = 120, EXCERPT_BEFORE = 40, EXCERPT_LENGTH = 150, MIN_SENTENCE_WORDS = 4;
  const KINDS = {RULE: "Rule", HANDOUT: "Handout", TEST: "Test", LECTURE: "Lecture", SOURCE: "Source"};
  // How well an entry matches, best first. A query quotes an entry if it has its id or one of its sentences, as a report does.
  const Match = {NAME: 0, QUOTED_NAME: 1, QUOTED_TEXT: 2, PHRASE_IN_NAME: 3, WORDS_IN_NAME: 4, PHRASE_IN_TEXT: 5, WORDS: 6};
  // Each is tried only if the one before finds nothing.
  const ATTEMPTS = [{tokenMatch: "all", threshold: 0}, {tokenMatch: "all", threshold: .25}, {tokenMatch: "any", threshold: 0}];

  // A browser's spelling check may send the text to its maker.
  document.body.insertAdjacentHTML("beforeend", `
    <dialog id="search" aria-label="Search" closedby="any">
      <div>
        <input aria-label="Search the site" placeholder="A word, a test's id or a rule" enterkeyhint="go"
          autocomplete="off" autocapitalize="off" spellcheck="false" autofocus>
        <button type="button">Close</button>
      </div>
      <p role="status"></p>
      <ol></ol>
    </dialog>`);
  const dialog = document.getElementById("search");
  const [input, status, list] = ["input", "p", "ol"].map(name => dialog.querySelector(name));
  const engines = [];
  let loading, timer;

  const wordsOf = text => text.toLowerCase().match(/[\p{L}\p{N}_]+/gu) ?? [];
  // With a space at each end, a phrase is found only as whole words.
  const phraseOf = text => ` ${wordsOf(text).join(" ")} `;
  const sentencesOf = texts => texts.filter(text => wordsOf(text).length >= MIN_SENTENCE_WORDS).map(phraseOf);

  function load(name) {
    return new Promise((onload, onerror) =>
      document.head.append(Object.assign(document.createElement("script"), {src: new URL(name, folder), onload, onerror})));
  }

  async function loadEntries() {
    await Promise.all([load("fuse.js"), load("index.js")]);
    return searchEntries.map(entry => ({
      ...entry,
      names: [entry.title, entry.title.replace(/^[\d.]+ /, ""), entry.summary ?? entry.title].map(phraseOf),
      place: phraseOf(`${entry.lab ?? ""} ${entry.context} ${entry.kind}`),
      phrase: phraseOf(entry.text),
      quotableNames: [...entry.kind === "TEST" ? [phraseOf(entry.title)] : [], ...sentencesOf(entry.summary ? [entry.summary] : [])],
      quotableTexts: sentencesOf(entry.text.split(/(?<=[.:]) /))
    }));
  }

  function scores(entries, query, attempts) {
    for (const [i, attempt] of attempts.entries()) {
      engines[i] ??= new Fuse(entries, {
        ...attempt, useTokenSearch: true, includeScore: true,
        keys: [{name: "title", weight: 3}, {name: "summary", weight: 3}, "text", {name: "place", weight: .5}]
      });
      const found = engines[i].search(query);
      if (found.length > 0) return new Map(found.map(({item, score}) => [item, score]));
    }
    return new Map();
  }

  function matchOf({names, place, phrase, quotableNames, quotableTexts}, query, words) {
    if (names.includes(query)) return Match.NAME;
    if (quotableNames.some(name => query.includes(name))) return Match.QUOTED_NAME;
    if (quotableTexts.some(sentence => query.includes(sentence))) return Match.QUOTED_TEXT;
    if (names.some(name => name.includes(query))) return Match.PHRASE_IN_NAME;
    const inName = word => names.some(name => name.includes(` ${word}`));
    if (words.some(inName) && words.every(word => inName(word) || place.includes(` ${word} `))) return Match.WORDS_IN_NAME;
    return phrase.includes(query.trimEnd()) ? Match.PHRASE_IN_TEXT : Match.WORDS;
  }

  function find(entries, typed) {
    // A report names a line as in "CounterLessons.java:31".
    const [, file, line] = typed.match(/(\w+\.java):(\d+)/) ?? [];
    const sources = entries.filter(({title}) => title === file).map(source => ({...source, address: `${source.address}#L${line}`}));
    if (sources.length > 0) return sources;

    const query = phraseOf(typed), words = wordsOf(typed);
    const matches = entries.map(entry => matchOf(entry, query, words));
    const scored = scores(entries, typed, matches.some(match => match <= Match.QUOTED_TEXT) ? ATTEMPTS.slice(0, 1) : ATTEMPTS);
    const ranked = entries.flatMap((entry, i) => {
      const match = matches[i];
      // Fuse decides only among entries that the query doesn't name. The page's own lab comes first unless only the text matches.
      const score = match <= Match.QUOTED_TEXT ? 0 : scored.get(entry);
      return score === undefined ? [] : {entry, match, score, isOwn: match <= Match.WORDS_IN_NAME && entry.lab === ownLab};
    });
    ranked.sort((a, b) => a.match - b.match || b.isOwn - a.isOwn || a.score - b.score);
    // A lecture is listed once, with its best slide, and so is a rule that several labs share.
    const identity = ({kind, address, title, summary}) => kind === "RULE" ? title + summary : kind === "LECTURE" ? address.split("#")[0] : address;
    const groups = Map.groupBy(ranked.map(({entry}) => entry), identity);
    return [...groups.values()].map(same => same.find(({lab}) => lab === ownLab) ?? same[0]);
  }

  function marked(name, text, pattern) {
    const part = document.createElement(name);
    part.append(...text.split(pattern).map((piece, i) => i % 2 ? Object.assign(document.createElement("mark"), {textContent: piece}) : piece));
    return part;
  }

  function excerpt(text, pattern) {
    const hit = text.search(pattern);
    const start = hit > EXCERPT_BEFORE ? text.lastIndexOf(" ", hit - EXCERPT_BEFORE) + 1 : 0;
    return (start > 0 ? "…" : "") + text.slice(start, start + EXCERPT_LENGTH) + (start + EXCERPT_LENGTH < text.length ? "…" : "");
  }

  function item({kind, address, context, title, summary, text}, pattern) {
    const link = Object.assign(document.createElement("a"), {href: new URL(`../${address}`, folder)});
    link.append(
      Object.assign(document.createElement("small"), {textContent: `${KINDS[kind]} · ${context}`}),
      marked("b", summary ? `${title}: ${summary}` : title, pattern),
      marked("span", excerpt(text, pattern), pattern));
    const row = document.createElement("li");
    row.append(link);
    return row;
  }

  async function showResults() {
    clearTimeout(timer);
    const entries = await entriesOrNothing();
    if (!entries) return;
    const words = wordsOf(input.value);
    const results = words.length > 0 ? find(entries, input.value) : [];
    // Short words would be marked all over the text.
    const longest = Math.max(...words.map(word => word.length));
    const pattern = new RegExp(`(?<![\\p{L}\\p{N}])(${words.filter(word => word.length >= Math.min(longest, 4)).join("|")})`, "iu");
    list.replaceChildren(...results.slice(0, MAX_RESULTS).map(result => item(result, pattern)));
    if (words.length === 0) status.textContent = "Searches the handouts, rules, tests and lectures.";
    else if (results.length === 0) status.textContent = "Nothing found.";
    else if (results.length > MAX_RESULTS) status.textContent = `The first ${MAX_RESULTS} of ${results.length} results`;
    else status.textContent = results.length === 1 ? "1 result" : `${results.length} results`;
  }

  function entriesOrNothing() {
    return loading ??= loadEntries().catch(error => {
      console.warn(error);
      status.textContent = "The site's folder \"search\" could not be loaded. Type to try again.";
      loading = undefined;
    });
  }

  function open() {
    dialog.showModal();
    input.select();
    showResults();
  }

  document.getElementById("open-search").onclick = open;
  dialog.querySelector("button").onclick = () => dialog.close();
  list.onclick = ({target}) => target.closest("a") && dialog.close();
  input.oninput = () => {
    clearTimeout(timer);
    timer = setTimeout(showResults, TYPING_PAUSE);
  };
  dialog.onkeydown = async event => {
    // A lecture would take the key that closes the dialog for its own.
    event.stopPropagation();
    const direction = {ArrowDown: 1, ArrowUp: -1}[event.key];
    if (direction) {
      event.preventDefault();
      const stops = [input, ...list.querySelectorAll("a")];
      stops[stops.indexOf(document.activeElement) + direction]?.focus();
    } else if (event.key === "Enter" && event.target === input && !event.isComposing) {
      event.preventDefault();
      await showResults();
      list.querySelector("a")?.click();
    }
  };
  addEventListener("keydown", event => {
    // A lecture has a setting that turns single keys off.
    const isSlash = event.key === "/" && !event.ctrlKey && !event.metaKey && document.getElementById("shortcuts")?.checked !== false;
    if ((isSlash || event.key === "k" && (event.ctrlKey || event.metaKey)) && !document.querySelector("dialog[open]")) {
      event.preventDefault();
      open();
    }
  });
})();
