/** The view state of a link, after `~`. */
import type { TrueTime } from '../../model/scenario.ts';
import { MAX_DURATION } from '../limits.ts';
import { decodeFragment, encodeFragment } from './fragment.ts';

export interface LinkView {
  /** The playhead position. */
  readonly at?: TrueTime;
  /** The number of a moment, from 1. A link that names a time has none. */
  readonly moment?: number;
  /** The selected figure, e.g. `chain`. */
  readonly view?: string;
  /** The figure and the timeline are both shown. */
  readonly showsBoth?: true;
  /** The part of the run that the timeline shows. */
  readonly window?: { readonly from: TrueTime; readonly to: TrueTime };
  readonly isTrueTime?: true;
  readonly clocks?: keyof typeof CLOCKS;
  /** The selected event, and the one that it is compared with. */
  readonly events?: readonly number[];
  /** The sender's question about the time `at`. What follows is hidden. */
  readonly question?: string;
  /** A question that the sender has worked on. It is shown, and nothing is hidden. */
  readonly asked?: string;
  /** The run has presses of the sender's, so its result is hidden until it has happened. */
  readonly hidesResult?: true;
}

export const MAX_QUESTION_LENGTH = 200;

/** As links write them. */
const CLOCKS = { lamport: 'lamport', vector: 'vectors', both: 'both', none: 'none' } as const;

/** E.g. `t=3000` and `view=chain`. */
export function viewPairs({
  at,
  moment,
  view,
  showsBoth,
  window,
  isTrueTime,
  clocks,
  events,
  question,
  asked,
  hidesResult,
}: LinkView): readonly string[] {
  return [
    ...(at === undefined ? [] : [`t=${Math.round(at) / 1_000}`]),
    ...(moment === undefined ? [] : [`moment=${moment}`]),
    ...(view === undefined ? [] : [`view=${encodeFragment(view)}`]),
    ...(showsBoth ? ['pane=both'] : []),
    ...(clocks ? [`clocks=${CLOCKS[clocks]}`] : []),
    ...(isTrueTime ? ['spacing=true'] : []),
    ...(window ? [`window=${window.from / 1_000}-${window.to / 1_000}`] : []),
    ...(events ? [`events=${events.join('-')}`] : []),
    ...(hidesResult ? ['hide=result'] : []),
    ...(question ? [`ask=${encodeFragment(quoted(question))}`] : []),
    ...(asked ? [`asked=${encodeFragment(quoted(asked))}`] : []),
  ];
}

/** E.g. `#/raft/leader-crashes~moment=3`. */
export function withView(path: string, view: LinkView): string {
  const pairs = viewPairs(view);
  return pairs.length === 0 ? path : `${path}~${pairs.join('&')}`;
}

/** The same address at another time. A question belongs to its moment, and all other pairs stay, such as a seal's end. */
export function withPlayhead(address: string, at: TrueTime): string {
  const { path, view } = splitView(address);
  if (view.at === at) return address;
  const others = (address.split('~')[1]?.split('&') ?? []).filter((pair) => !/^(t|moment|ask)=/.test(pair));
  return [withView(path, { at }), ...others].join('&');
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
  const at = readTime(t);
  const view = decodeFragment(rawView);
  const isView = /^[a-z][a-z0-9-]{0,31}$/.test(view.text) && view.malformed === undefined;
  const moment = values.get('moment') ?? '';
  const numbered = /^[1-9]\d{0,3}$/.test(moment) ? { moment: Number(moment) } : {};
  const question = readQuestion(values.get('ask') ?? '');
  const asked = readQuestion(values.get('asked') ?? '');
  return {
    ...(asked !== '' && { asked }),
    ...(at <= MAX_DURATION ? { at, ...(question !== '' && { question }) } : numbered),
    ...(isView ? { view: view.text } : {}),
    ...(values.get('hide') === 'result' && { hidesResult: true }),
    ...timelinePairs(values),
  };
}

function timelinePairs(values: ReadonlyMap<string, string>): LinkView {
  const [from = 0, to = 0] = values.get('window')?.split('-').map(readTime) ?? [];
  const clocks = (['lamport', 'vector', 'both', 'none'] as const).find((kind) =>
    [kind, CLOCKS[kind]].some((word) => word === values.get('clocks')),
  );
  const events = values.get('events') ?? '';
  return {
    ...(values.get('pane') === 'both' && { showsBoth: true }),
    ...(clocks && { clocks }),
    ...(values.get('spacing') === 'true' && { isTrueTime: true }),
    ...(from < to && to <= MAX_DURATION && { window: { from, to } }),
    ...(/^\d{1,7}(?:-\d{1,7})?$/.test(events) && { events: events.split('-').map(Number) }),
  };
}

/** From ms to µs. Infinity: it is not a time. */
function readTime(text: string): TrueTime {
  return /^\d{1,6}(?:\.\d{1,3})?$/.test(text) ? Math.round(Number(text) * 1_000) : Infinity;
}

/** The repair of a link leaves quoted text alone. */
function quoted(text: string): string {
  return `"${text.replace(/["\\]/g, '\\$&')}"`;
}

function readQuestion(value: string): string {
  const [, text = ''] = /^"(.*)"/s.exec(decodeFragment(value).text) ?? [];
  return text
    .replace(/\\(["\\])/g, '$1')
    .trim()
    .slice(0, MAX_QUESTION_LENGTH);
}
