"use strict";
// Runs before the page is drawn, so that it appears in the theme that the reader chose here or in a lecture.
{
  const root = document.documentElement;

  function storedTheme(theme) {
    try {
      if (theme) localStorage.setItem("paxos-lab-theme", theme);
      return localStorage.getItem("paxos-lab-theme");
    } catch (error) {
      console.warn(error);
      return theme;
    }
  }

  function showTheme(theme) {
    if (!theme) return;
    root.className = theme;
    document.querySelectorAll(".preview source").forEach(dark => dark.media = theme === "dark" ? "all" : "not all");
  }

  // Marks the section at the top of the window, and keeps its entry in view.
  function markSection(contents) {
    const links = [...contents.querySelectorAll("ul a")];
    const placeOf = link => document.getElementById(decodeURIComponent(link.hash.slice(1)));
    const current = links.findLast(link => placeOf(link).getBoundingClientRect().top < 120);
    if (current?.ariaCurrent) return;
    links.forEach(link => link.ariaCurrent = link === current ? "location" : null);
    if (current && !contents.matches(":hover")) contents.scrollTop = current.offsetTop - contents.clientHeight / 2;
  }

  showTheme(storedTheme());
  // The browser's Back may restore this page after a lecture has changed the theme.
  addEventListener("pageshow", () => showTheme(storedTheme()));
  addEventListener("DOMContentLoaded", () => {
    showTheme(storedTheme());
    document.getElementById("theme").onclick = () => {
      const isDark = root.className ? root.className === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;
      showTheme(storedTheme(isDark ? "light" : "dark"));
    };
    const contents = document.getElementById("contents");
    if (!contents) return;
    contents.addEventListener("click", ({target}) => target.closest("a") && contents.togglePopover(false));
    contents.ontoggle = () => contents.querySelector("[aria-current]")?.scrollIntoView({block: "nearest"});
    addEventListener("scroll", () => markSection(contents));
    markSection(contents);
  });
}
