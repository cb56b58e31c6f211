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
