/**
 * In one column the player's aside is below the strip: scrolls the strip to the top. Does nothing in two columns.
 * `scrollIntoView` would also scroll the page around a frame.
 */
export function revealAside(): void {
  const column = document.querySelector('[data-has-aside="true"]');
  const strip = column?.querySelector('[data-strip]');
  if (column && strip) column.scrollTop += strip.getBoundingClientRect().top - column.getBoundingClientRect().top;
}

/** Scrolls that column back up. */
export function revealPicture(): void {
  document.querySelector('[data-has-aside="true"]')?.scrollTo(0, 0);
}
