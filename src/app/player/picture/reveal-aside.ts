/**
 * In one column the player's aside is below the strip: scrolls the tools and the strip to the top. Does nothing in two columns.
 * `scrollIntoView` would also scroll the page around a frame.
 */
export function revealAside(): void {
  const player = document.querySelector('[data-player]');
  const strip = player?.querySelector('[data-tool-bar], [data-strip]');
  if (!player || !strip || player.querySelector('[data-aside]')?.clientWidth) return;
  player.scrollTop += strip.getBoundingClientRect().top - player.getBoundingClientRect().top;
}

/** Scrolls the player back up to its picture. */
export function revealPicture(): void {
  const player = document.querySelector('[data-player]');
  const card = player?.querySelector('[data-pane]');
  if (player && card)
    player.scrollTop += Math.min(card.getBoundingClientRect().top - player.getBoundingClientRect().top, 0);
}
