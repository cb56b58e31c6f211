// After an update, the old service worker still serves its own copy. Rename this file if pages depend on a change to it.
{
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const show = () => {
    let asked = new URLSearchParams(location.search).get('theme');
    try {
      asked ??= localStorage.getItem('lightcone.theme');
    } catch {
      // Storage may be forbidden.
    }
    const system = dark.matches ? 'dark' : 'light';
    document.documentElement.dataset.theme = asked === 'dark' || asked === 'light' ? asked : system;
  };
  show();
  dark.addEventListener('change', show);
}
// A static page is in English and shows its own route. If the lab will show anything else, the page is never painted.
if (document.documentElement.dataset.languages !== undefined) {
  const page = document.documentElement;
  const query = new URLSearchParams(location.search);
  let chosen = null;
  try {
    chosen = localStorage.getItem('lightcone.language');
  } catch {
    // As above.
  }
  // The same order as in `src/strings/load-catalog.ts`.
  const offered = ['en', ...page.dataset.languages.split(' ')];
  const [language = 'en'] = [query.get('lang'), chosen, ...navigator.languages].flatMap((wanted) =>
    offered.filter((code) => `${wanted}-`.startsWith(`${code}-`)),
  );
  const skip = () => page.toggleAttribute('data-skips-page', true);
  if (location.hash !== '' || query.has('embed') || query.has('notes') || language !== 'en') skip();
  // The links of `index.html` are hashes.
  addEventListener('hashchange', skip);
  // The lab repeats these presses when it takes over.
  let presses = 0;
  addEventListener('click', ({ target }) => {
    target.closest?.('#static-page :is(button, [data-process])')?.setAttribute('data-pressed', ++presses);
  });
}
