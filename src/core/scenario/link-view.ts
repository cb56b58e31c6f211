/** The view state of a link, after `~`. */
import type { TrueTime } from '../sim/scenario.ts';
import { decodeFragment, encodeFragment } from './fragment.ts';
import { MAX_DURATION } from './limits.ts';

export interface LinkView {
  /** The playhead position. */
  readonly at?: TrueTime;
  /** The number of a moment, from 1. A link that names a time has none. */
  readonly moment?: number;
  /** The selected figure, e.g. `chain`. */
  readonly view?: string;
}

/** E.g. `t=3000` and `view=chain`. */
export function viewPairs({ at, moment, view }: LinkView): readonly string[] {
  return [
    ...(at === undefined ? [] : [`t=${Math.round(at) / 1_000}`]),
    ...(moment === undefined ? [] : [`moment=${moment}`]),
    ...(view === undefined ? [] : [`view=${encodeFragment(view)}`]),
  ];
}

/** E.g. `#/raft/leader-crashes~moment=3`. */
export function withView(path: string, view: LinkView): string {
  const pairs = viewPairs(view);
  return pairs.length === 0 ? path : `${path}~${pairs.join('&')}`;
}

/** The reverse of `withView`. */
export function splitView(text: string): { readonly path: string; readonly view: LinkView } {
  const [path = '', pairs = ''] = text.split('~');
  return { path, view: decodeView(pairs.split('&')) };
}

/** Ignores invalid values: bad view state must not stop a link from opening. */
export function decodeView(pairs: readonly string[]): LinkView {
  const values = new Map(pairs.map((pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)]));
  const [t = '', rawView = ''] = [values.get('t'), values.get('view')];
  const at = /^\d{1,6}(?:\.\d{1,3})?$/.test(t) ? Math.round(Number(t) * 1_000) : Infinity;
  const view = decodeFragment(rawView);
  const isView = /^[a-z][a-z0-9-]{0,31}$/.test(view.text) && view.malformed === undefined;
  const moment = values.get('moment') ?? '';
  const numbered = /^[1-9]\d{0,3}$/.test(moment) ? { moment: Number(moment) } : {};
  return { ...(at <= MAX_DURATION ? { at } : numbered), ...(isView ? { view: view.text } : {}) };
}
