// Runs before the page is drawn, so that it has the chosen colours from the start.
// People who are signed in, or who open a link with a code, do not see the sign-in form.
// Nor do visitors of the demo's start page, which has another form.
if ("demo" in document.documentElement.dataset && /^\/(\w\w\/?)?$/.test(location.pathname))
  document.documentElement.dataset.inside = "";
// Nor do people who open a joining link.
if (/^(\/\w\w)?\/join/.test(location.pathname)) document.documentElement.dataset.inside = "";
// The joining link of a meeting from one laptop has its code in the fragment.
if (location.pathname === "/join/" && /^#[A-Z-]+$/i.test(location.hash))
  history.replaceState(null, "", location.pathname + location.hash.slice(1));
try {
  const theme = localStorage.getItem("rotunda.theme");
  if (theme) document.documentElement.dataset.theme = theme;
  if (
    sessionStorage.getItem("rotunda.tokens") ||
    localStorage.getItem("rotunda.joined") ||
    /[#&]code=/.test(location.hash)
  )
    document.documentElement.dataset.inside = "";
} catch {
  // This browser has no storage, so the form is shown.
}
