"use strict";
// Shows the frames that HtmlExporter has drawn. The keys and Play follow the stops, and Shift the events.
const element = id => document.getElementById(id);
const page = JSON.parse(element("page").textContent);
const steps = page.steps, last = page.lastEvent;
// The keys follow one of three lists of frames: the chapters, their steps, or the page's own steps.
const ownStops = page.stops, talkStops = page.talk.map(({frame}) => frame), chapterStops = page.chapterSteps.map(({frame}) => frame);
let stops = ownStops;
const isLecture = page.slides.length > 0;
const pictures = [element("diagram"), element("columns")];
const side = element("side"), fates = element("fates"), slider = element("slider"), scroller = element("sheets");
const narrowBox = pictures[1].viewBox.baseVal, usualHeight = narrowBox.height;
const USUAL_PAUSE = 900, MAX_TICKS = 60, MEASURED_STEPS = 60, SCROLL_PER_SHEET = 100;
// The reader's choice on each slide. The browser's history keeps it through a reload, with the slide under a what-if.
const chosen = history.state?.chosen ?? {};
let step = page.first, timer = 0, animation = 0, pause = USUAL_PAUSE, overviewScroll = 0, cursor;

// The message whose what-if covers the slide, if one does.
let offer;
// True while the browser leaves the history entry of a what-if that a key or button has closed.
let leavesWhatIf = false;

const nextStop = () => stops.includes(step) ? stops[stops.indexOf(step) + 1] : stops.find(stop => steps[stop].number >= steps[step].number);
const previousStop = () => stops.includes(step) ? stops[stops.indexOf(step) - 1] : stops.findLast(stop => steps[stop].number < steps[step].number);
const hasOverview = page.overview.length > 0, onOverview = () => hasOverview && step === page.wholeRun[0];
const slideOfTalk = () => stops === talkStops ? page.talk[stops.indexOf(step)] : undefined;
const stepOfChapter = () => stops === chapterStops ? page.chapterSteps[stops.indexOf(step)] : undefined;
const chapterAt = event => page.talk.findLast(({chapter, first}) => chapter > 0 && first <= event);
const position = stop => `${100 * stop / Math.max(1, stops.length - 1)}%`;

function address(i) {
  const {slide, kind, id} = steps[i];
  if (!slide) return ownStops.includes(i) ? `#step-${steps[i].number + 1}` : `#${id}`;
  return kind === "ANSWER" ? `#slide-${slide}-answer` : `#slide-${slide}`;
}

function currentAddress() {
  const chapter = (slideOfTalk() ?? stepOfChapter())?.chapter;
  if (!chapter) return onOverview() && step > last ? "#overview" : address(step);
  if (slideOfTalk()) return `#chapter-${chapter}`;
  return `#chapter-${chapter}-step-${stepsOfChapter(chapter).indexOf(step) + 1}`;
}

function stepsOfChapter(number) {
  return page.chapterSteps.filter(({chapter}) => chapter === number).map(({frame}) => frame);
}

function showAddress() {
  const [, chapter, ofChapter] = location.hash.match(/^#chapter-(\d+)(?:-step-(\d+))?$/) ?? [];
  const inChapter = ofChapter ? stepsOfChapter(Number(chapter))[ofChapter - 1] : page.talk.find(slide => slide.chapter === Number(chapter))?.frame;
  if (inChapter !== undefined) return show(inChapter, ofChapter ? chapterStops : talkStops);
  if (location.hash === "#overview" && hasOverview) return showOverview();
  const [, number, key] = location.hash.match(/^#what-if-(\d+)(?:-(\d))?$/) ?? [];
  const wanted = page.whatIfs[number - 1];
  if (wanted) {
    const {step: slide, hasOwnEntry} = history.state ?? {};
    show(slide ?? stops.findLast(stop => steps[stop].id <= wanted.note) ?? page.first);
    history.replaceState({hasOwnEntry}, "");
    return showWhatIf(wanted, key);
  }
  const named = steps.findIndex(({id}, i) => [address(i), `#${id}`].includes(location.hash));
  if (named >= 0) show(named, talkStops);
  else if (location.hash === "#end") keys.End();
  else show(page.first, talkStops);
}

function showOverview() {
  show(page.wholeRun[0], talkStops);
}

function sayLeftOut(event) {
  element("fields").textContent = `This page leaves that part out. To see it, export the run with --at ${event}.`;
  element("message").showModal();
}

// Opens a chapter, or the steps that lead to a violation.
function showMore() {
  const slide = slideOfTalk();
  if (!slide) return;
  if (!slide.chapter && !onOverview()) return show(ownStops[0], ownStops);
  const first = slide.chapter ? stepsOfChapter(slide.chapter)[0] : chapterStops[0];
  if (first !== undefined) return show(first, chapterStops);
  // A chapter may have no step, because steps leave out heartbeats and summarize similar instances.
  const event = steps.findIndex(({id}, frame) => frame <= last && id === slide.first);
  if (event >= 0) show(event, ownStops);
  else sayLeftOut(slide.first);
}

function showLess() {
  if (talkStops.length === 0 || stops === talkStops) return;
  const leadsToProof = stops === ownStops && page.findings.some(frame => talkStops.includes(frame));
  show(leadsToProof ? page.findings.find(frame => talkStops.includes(frame)) : chapterAt(steps[step].id).frame, talkStops);
}

function draw(drawings, messages) {
  pictures.forEach((picture, i) => {
    picture.firstChild.innerHTML = drawings[i].map(mark => page.marks[mark]).join("");
    picture.lastChild.innerHTML = page.words[messages[i]] ?? "";
  });
}

function endFilm() {
  cancelAnimationFrame(animation);
  animation = 0;
  document.body.classList.toggle("overview", onOverview());
  if (onOverview()) drawOverview();
  else draw(steps[step].drawings, steps[step].messages);
}

function drawOverview() {
  const visible = pictures.findIndex(picture => getComputedStyle(picture).display !== "none");
  const sheets = page.overview[visible], picture = pictures[visible];
  const {shapes, links} = sheets[Math.min(sheets.length - 1, Math.round(overviewScroll / SCROLL_PER_SHEET))];
  scroller.style.setProperty("--scroll", `${(sheets.length - 1) * SCROLL_PER_SHEET}px`);
  if (scroller.scrollTop !== overviewScroll) scroller.scrollTop = overviewScroll;
  picture.firstChild.innerHTML = shapes.map(mark => page.marks[mark]).join("");
  picture.lastChild.replaceChildren(...links.map(overviewLink));
}

function overviewLink({box: [x, y, width, height], title, step: number, event, chapter, instance}) {
  const create = name => document.createElementNS(pictures[0].namespaceURI, name);
  const link = create("rect");
  const slide = chapter ? chapterAt(event)?.frame : undefined;
  const stop = slide ?? (number < 0 ? [...steps.keys()].find(frame => steps[frame].id === event) : page.wholeRun[number]);
  const list = instance && ownStops.includes(stop) ? ownStops : slide === undefined ? chapterStops : talkStops;
  Object.entries({x, y, width, height, role: "button", tabindex: 0}).forEach(pair => link.setAttribute(...pair));
  link.appendChild(create("title")).textContent = title;
  link.classList.toggle("omitted", stop === undefined);
  link.onclick = click => {
    click?.stopPropagation();
    if (stop === undefined) sayLeftOut(event);
    else show(stop, list);
  };
  return link;
}

function playFilm({rate, frames}) {
  let began, drawn;
  const next = now => {
    began ??= now;
    const frame = Math.floor((now - began) / 1000 * rate * USUAL_PAUSE / pause);
    if (frame >= frames.length) return endFilm();
    if (frame !== drawn) draw(frames[frame], []);
    drawn = frame;
    animation = requestAnimationFrame(next);
  };
  animation = requestAnimationFrame(next);
}

function showTexts({head, side: beside, description, question, code, height = usualHeight}) {
  narrowBox.height = height;
  document.body.style.setProperty("--height", `${height}px`);
  element("source").innerHTML = page.words[code] ?? "";
  element("asked").textContent = page.words[question] ?? "";
  element("head").innerHTML = page.words[head];
  side.innerHTML = page.words[beside];
  pictures.forEach(picture => picture.firstChild.setAttribute("aria-label", page.words[description]));
}

// Shows the outcome of the fate with a key, or without one the question.
function showWhatIf(wanted, key) {
  stopPlaying();
  endFilm();
  offer = wanted;
  const fate = offer.fates.find(one => one.key === key);
  const screen = fate?.outcome ?? offer.question;
  showTexts(screen);
  draw(screen.drawings, []);
  fates.replaceChildren(...offer.fates.map(one => fateButton(one, one === fate)));
  showControls();
  announce();
  (fates.querySelector("[aria-pressed=true]") ?? fates.firstChild).focus({preventScroll: true});
  scrollTo(0, 0);
  history.replaceState({...history.state, chosen, step}, "", `#what-if-${page.whatIfs.indexOf(offer) + 1}${fate ? `-${key}` : ""}`);
}

function fateButton({key, label}, pressed) {
  const button = document.createElement("button");
  button.append(Object.assign(document.createElement("kbd"), {textContent: key}), " ", label);
  button.setAttribute("aria-pressed", pressed);
  button.onclick = () => showWhatIf(offer, key);
  return button;
}

// Opens the message that was named last, or from one message the next.
function nextWhatIf() {
  const all = page.whatIfs;
  const next = offer ? all[all.indexOf(offer) + 1] : all.findLast(({note}) => note <= steps[step].id);
  if (all.length === 0) return;
  // The browser's Back then returns to the slide.
  if (!offer) history.pushState({hasOwnEntry: true}, "");
  leavesWhatIf = false;
  showWhatIf(next ?? all[0]);
}

function closeWhatIf() {
  leavesWhatIf = history.state?.hasOwnEntry === true;
  show(step);
  if (leavesWhatIf) history.back();
}

// Shows a frame. The keys then follow the given list if it has that frame, and otherwise the page's own steps.
function show(wanted, list = stops) {
  const losesFocus = document.activeElement.closest("main");
  step = wanted;
  follow(list.includes(step) ? list : ownStops);
  const now = steps[step];
  offer = undefined;
  fates.replaceChildren();
  showTexts(now);
  endFilm();
  const mine = side.querySelectorAll(".choice")[chosen[now.slide]];
  mine?.classList.add("mine");
  mine?.firstChild.append(" (your choice)");
  showControls();
  announce();
  if (losesFocus) element(isLecture ? "forward" : "next").focus({preventScroll: true});
  if (nextStop() === undefined || now.kind === "QUESTION") stopPlaying();
  history.replaceState({chosen}, "", currentAddress());
}

function showControls() {
  const {id, slide, kind} = steps[step];
  const whatIf = element("what-if");
  document.body.classList.toggle("what-if", offer !== undefined);
  whatIf.hidden = page.whatIfs.length < (offer ? 2 : 1);
  whatIf.textContent = offer ? "Another message" : "What if?";
  whatIf.classList.toggle("named", !offer && kind !== "QUESTION" && page.whatIfs.some(({note}) => note === id));
  element("to-overview").hidden = !hasOverview || onOverview();
  element("more").hidden = !slideOfTalk() || onOverview();
  element("less").hidden = talkStops.length === 0 || stops === talkStops;
  element("new-run").hidden = slide !== 1 || !page.previous || offer !== undefined;
  slider.value = Math.max(0, stops.indexOf(stops.includes(step) ? step : previousStop()));
  cursor.style.left = position(slider.value);
  element("place").textContent = !isLecture && stops.includes(step)
    ? `${(slideOfTalk() ?? stepOfChapter())?.place ?? page.words[steps[step].place]} · event ${id}`
    : `event ${id} of ${steps[last].id}`;
  slider.setAttribute("aria-valuetext", element("place").textContent);
  element("number").textContent = slide ? `${slide}/${page.slides.length}` : "";
  element("forward").textContent = forwardLabel();
  element("previous").setAttribute("aria-disabled", previousStop() === undefined && !page.previous);
}

function forwardLabel() {
  if (offer) return "Back to the lecture";
  if (steps[step].kind === "QUESTION") return "Show answer";
  if (nextStop() !== undefined) return "Next";
  return page.next ? page.nextLabel : "Start again";
}

function announce() {
  const {slide, description} = steps[step];
  const texts = [element("asked"), element("head"), side].map(part => part.innerText).join("\n").trimStart();
  const place = offer ? "What if?" : `Slide ${slide} of ${page.slides.length}.`;
  const newRun = element("new-run").hidden ? "" : " A new run.";
  element("caption").textContent = slide || offer ? `${place}${newRun} ${texts}` : page.words[description];
}

function forward() {
  if (offer) return closeWhatIf();
  if (animation) return endFilm();
  if (nextStop() === undefined) {
    if (page.next) location.assign(page.next);
    return;
  }
  const fromSlide = steps[step].slide;
  show(nextStop());
  scrollTo(0, 0);
  const {kind, film} = steps[step];
  if (kind === "QUESTION" && side.firstChild) side.focus({preventScroll: true});
  if (film && fromSlide && !matchMedia("(prefers-reduced-motion: reduce)").matches) playFilm(film);
}

function backward() {
  if (offer) closeWhatIf();
  else if (previousStop() !== undefined) show(previousStop());
  else if (page.previous) location.assign(page.previous + "#end");
}

function choose(button) {
  chosen[steps[step].slide] = [...side.children].indexOf(button);
  endFilm();
  forward();
}

function stopPlaying() {
  clearTimeout(timer);
  timer = 0;
  element("play").textContent = "Play";
}

function playNextStop() {
  timer = setTimeout(() => {
    playNextStop();
    endFilm();
    forward();
  }, 2 * pause);
}

function togglePlaying() {
  if (timer) return stopPlaying();
  if (nextStop() === undefined) keys.Home();
  element("play").textContent = "Pause";
  playNextStop();
}

// Settings carry over to the next lecture, unless the browser denies the page its storage.
function setting(name, value) {
  try {
    if (value !== undefined) localStorage.setItem(`paxos-lab-${name}`, value);
    return localStorage.getItem(`paxos-lab-${name}`);
  } catch (error) {
    console.warn(error);
    return value;
  }
}

function changeTheme() {
  const root = document.documentElement;
  root.className = setting("theme", root.className === "dark" ? "light" : "dark");
}

function showFields(message) {
  element("fields").innerHTML = page.words[message.dataset.fields];
  element("message").showModal();
}

// Gives the texts of all steps the same room, so that the picture stays in place.
function reserveRoom() {
  const reserve = (name, selector) => {
    document.body.style.removeProperty(name);
    const heights = stops.slice(-MEASURED_STEPS).map(stop => {
      showTexts(steps[stop]);
      return document.querySelector(selector).getBoundingClientRect().height;
    });
    document.body.style.setProperty(name, `${Math.ceil(Math.max(0, ...heights))}px`);
  };
  reserve("--sentence", "#head > div");
  reserve("--head", "#head");
  reserve("--side", "#side");
  showTexts(steps[step]);
}

function addTick(kind, at, text) {
  const tick = Object.assign(document.createElement("i"), {className: kind, textContent: text});
  tick.style.left = position(at);
  slider.before(tick);
  return tick;
}

// The track shows the stops, the current one, and the proof of the violation.
function follow(list) {
  if (list === stops && cursor) return;
  stops = list;
  element("track").querySelectorAll("i").forEach(tick => tick.remove());
  if (stops.length <= MAX_TICKS) stops.forEach((_, stop) => addTick("tick", stop, ""));
  cursor = addTick("now", 0, "");
  if (stops === ownStops) Object.entries(page.proof).forEach(([number, at]) => addTick("disc", stops.indexOf(at), number));
  slider.max = Math.max(0, stops.length - 1);
  if (!isLecture) reserveRoom();
}

// The frames of the events come first, in their order.
function showEvent(direction) {
  const from = step <= last ? step : steps.findLastIndex(({id}, frame) => frame <= last && id <= steps[step].id);
  show(Math.max(0, Math.min(last, from + direction)), ownStops);
}

const nextEvent = () => showEvent(1), previousEvent = () => showEvent(-1);
const eventKeys = {
  ArrowRight: nextEvent, PageDown: nextEvent, ArrowLeft: previousEvent, PageUp: previousEvent, " ": togglePlaying,
  Home: () => show(0, ownStops), End: () => show(last, ownStops)
};
const slideKeys = {
  ArrowRight: forward, PageDown: forward, ArrowLeft: backward, PageUp: backward, " ": forward, Enter: forward,
  Home: () => hasOverview && (stops === chapterStops || stops[0] === page.wholeRun[0]) ? showOverview() : show(stops[0] ?? 0),
  End: () => show(stops.at(-1) ?? last)
};
const keys = isLecture ? slideKeys : {...slideKeys, " ": togglePlaying};
const shortcuts = {
  v: () => show(page.findings.find(at => at > step) ?? page.findings[0] ?? step, talkStops),
  e: showMore,
  E: showLess,
  t: changeTheme,
  w: nextWhatIf,
  "[": () => pause = Math.min(5000, pause * 1.5),
  "]": () => pause = Math.max(100, pause / 1.5)
};

// Up and Down scroll a long overview, and otherwise move between chapters or Paxos instances.
function verticalAction(direction) {
  if (onOverview() && scroller.scrollHeight > scroller.clientHeight) return () => scroller.scrollBy(0, direction * SCROLL_PER_SHEET);
  const section = (stop, i) => stops === chapterStops ? page.chapterSteps[i]?.chapter : stops === ownStops ? steps[stop]?.instance : -1;
  const starts = stops.filter((stop, i) => section(stop, i) >= 0 && section(stop, i) !== section(stops[i - 1], i - 1));
  const current = section(step, stops.indexOf(step));
  const adjacent = starts[starts.findIndex(first => section(first, stops.indexOf(first)) === current) + direction];
  return adjacent === undefined ? null : () => show(adjacent);
}

function actionOf({key, shiftKey}) {
  const focused = document.activeElement;
  if (key === " " || key === "Enter") {
    if (focused.dataset.fields) return () => showFields(focused);
    if (focused.matches(".overview rect")) return focused.onclick;
    if (focused.matches("button, a")) return null;
    if (key === "Enter" && slideOfTalk()?.chapter) return showMore;
  } else if (key === "Escape") {
    return offer ? backward : null;
  } else if (key.length === 1) {
    if (!element("shortcuts").checked) return null;
    if (offer?.fates.some(fate => fate.key === key)) return () => showWhatIf(offer, key);
    const choice = side.querySelectorAll("button")[key - 1];
    return choice ? () => choose(choice) : shortcuts[shiftKey ? key.toUpperCase() : key.toLowerCase()] ?? shortcuts[key.toLowerCase()];
  } else if (focused.matches(".code")) {
    return null;
  } else if (key === "ArrowDown" || key === "ArrowUp") {
    return verticalAction(key === "ArrowDown" ? 1 : -1);
  }
  return (shiftKey ? eventKeys : keys)[key];
}

document.onkeydown = event => {
  const action = actionOf(event);
  if (!action || event.ctrlKey || event.metaKey || event.altKey || document.querySelector("dialog[open]")) return;
  event.preventDefault();
  action();
};
// A clicked button doesn't take the focus, or Space would press it again.
document.onmousedown = event => {
  if (event.target.closest(":is(header, footer) button")) event.preventDefault();
};
// If a click has changed what the buttons do, the second half of a double click was meant for the old ones.
let labelAtLastClick;
document.addEventListener("click", click => {
  const label = element("forward").textContent;
  if (click.detail > 1 && label !== labelAtLastClick) click.stopPropagation();
  labelAtLastClick = label;
}, {capture: true});
element("forward").onclick = () => offer || animation || page.next || nextStop() !== undefined ? forward() : keys.Home();
element("previous").onclick = backward;
element("back").onclick = isLecture ? previousEvent : backward;
element("next").onclick = isLecture ? nextEvent : forward;
element("what-if").onclick = nextWhatIf;
element("play").onclick = togglePlaying;
element("theme").onclick = changeTheme;
element("shortcuts").onchange = ({target}) => setting("shortcuts", target.checked);
element("open-menu").onclick = () => element("menu").showModal();
element("outline").onclick = () => element("menu").close();
element("message").addEventListener("click", ({target}) => target === element("message") && target.close());
element("show-events").onclick = ({target}) => target.setAttribute("aria-expanded", !element("events").toggleAttribute("hidden"));
element("picture").onclick = ({target}) => {
  if (target.dataset.fields) showFields(target);
  else if (animation || !(offer || onOverview() || steps[step].kind === "QUESTION")) forward();
};
element("to-overview").onclick = showOverview;
element("more").onclick = showMore;
element("less").onclick = showLess;
scroller.onscroll = () => {
  if (!onOverview()) return;
  overviewScroll = scroller.scrollTop;
  drawOverview();
};
side.addEventListener("click", ({target}) => target.tagName === "BUTTON" && choose(target));
slider.oninput = () => show(stops[slider.value] ?? step);
window.onpopstate = () => {
  if (leavesWhatIf) history.replaceState({chosen}, "", currentAddress());
  else showAddress();
  leavesWhatIf = false;
};

page.slides.forEach((sentence, i) => {
  const link = Object.assign(document.createElement("a"), {href: `#slide-${i + 1}`, textContent: sentence});
  element("outline").appendChild(document.createElement("li")).append(link);
});
element("events").hidden = isLecture;
element("shortcuts").checked = setting("shortcuts") !== "false";
document.documentElement.className = setting("theme") ?? (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light");
showAddress();
if (!isLecture) {
  window.onresize = () => {
    reserveRoom();
    endFilm();
  };
}
// A lecture that is embedded in another page must not take its focus.
if (isLecture && window === top) {
  element("forward").focus({preventScroll: true});
  // Screen readers announce only the changes after a page has loaded.
  window.onload = () => {
    element("caption").textContent = "";
    setTimeout(announce, 100);
  };
}
