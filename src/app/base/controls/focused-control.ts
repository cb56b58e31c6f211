/** Tells which keys belong to the focused control. */

export function isField(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    target.matches('input:not([type="range"]), textarea, select, [contenteditable="true"]')
  );
}

/** Whether the focused control handles the key itself: Space on a button, arrows in a slider, list or tab row. */
export function usesKey(target: EventTarget | null, key: string): boolean {
  if (!(target instanceof Element)) return false;
  if (key === ' ')
    return target.closest('button, a, [role="button"], [role="option"], [role="switch"], [role="tab"]') !== null;
  const moves = key.startsWith('Arrow') || key === 'Home' || key === 'End';
  return (
    moves &&
    target.closest(
      '[type="range"], [role="slider"], [role="listbox"], [role="tablist"], [role="radiogroup"], [role="dialog"]',
    ) !== null
  );
}
