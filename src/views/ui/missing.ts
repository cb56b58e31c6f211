/** A worker did not start. Told as Vite tells of a module that did not come: the page then looks for a new version. */
export function tellMissing(): void {
  dispatchEvent(new Event('vite:preloadError'));
}
