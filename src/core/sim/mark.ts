/** An author's change to how a run is told and drawn. No run depends on it (docs/marks.md). */

export const MARK_KINDS = [
  'say',
  'title',
  'note',
  'name',
  'hide',
  'show',
  'stop',
  'skip',
  'only',
  'view',
  'pen',
  'place',
] as const;

export interface Mark {
  readonly kind: (typeof MARK_KINDS)[number];
  /** Its moment: `start`, `end`, or a query for one event, as a lesson's step selects it. */
  readonly at: string;
  /** A process, or a query for one event. A send stands for its message. */
  readonly on?: string;
  /** A figure's id, or `timeline`. */
  readonly view?: string;
  /**
   * For a pen stroke, its points: `0,0 12,-5`, in thousandths of the picture from the middle of `on`. For a place, one
   * point, from the top left corner.
   */
  readonly text?: string;
}

/** Whether a mark's `on` is a process's id, and not a query. */
export function namesProcess(on: string): boolean {
  return /^\w+$/.test(on) && on !== 'violation';
}
