/** Normalizes a scene for measuring and drawing: fills in defaults and replaces process ids with names. */

import * as strings from '#strings/scene.ts';
import { own } from '../../../core/base/own.ts';
import { abridged, lengthText, oneLine } from '../../../core/base/words.ts';
import type { ProcessId, Scenario } from '../../../core/model/scenario.ts';
import type { Card, Cell, CellStyle, Layout, Pointer, Row, Scene, Span, Text } from '../../../core/scene/scene.ts';
import type { XyChart } from '../../../core/scene/xy-chart.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { ProcessState, World } from '../../../core/sim/world.ts';
import { messageLabel } from '../../../story/message-labels.ts';
import { ownWords } from '../../../story/moments/labels.ts';
import { type NamedRun, nameOf, withNames } from '../../../story/names.ts';
import { originOf } from '../../../story/origin.ts';
import { type Hue, type Hues, huesOf, TONE_HUES } from '../../colors.ts';
import { defaultScene } from '../default-scene.ts';
import { LONGEST_TEXT } from '../limits.ts';
import { colorKeysOf } from './color-keys.ts';
import { isInForce } from './partitions.ts';

export type Run = Pick<Simulation, 'protocol' | 'scenario' | 'trace'>;

export interface Content {
  /** The original scene. Its texts still contain ids. */
  readonly scene: Scene;
  readonly layout: Layout;
  /** One for each process, in the order of the lanes. */
  readonly cards: readonly CardContent[];
  readonly groups: readonly { readonly of: readonly ProcessId[]; readonly label: string; readonly hue: Hue }[];
  readonly pointers: readonly (Pointer & { readonly label: string })[];
  readonly caption: string | undefined;
  /** The colours of its terms and values. */
  readonly hues: Hues;
  /** Resolves ids to names, including names set by cards. */
  readonly named: NamedRun;
}

export interface CardContent {
  readonly id: ProcessId;
  readonly name: string;
  readonly role: string;
  readonly hue: Hue;
  readonly fault: keyof typeof FAULT_WORDS | undefined;
  readonly rows: readonly RowContent[];
  readonly note: string;
  /** The length of its queue, if that is not empty. */
  readonly queued?: number;
  /** Replaces the hue of its role on a disc or a log. */
  readonly color?: Hue;
  /** The clock error caused by a skew or drift fault, as text. */
  readonly clock?: string;
}

export type RowContent = { readonly label: string; readonly stable: boolean } & (
  | { readonly kind: 'value'; readonly text: string }
  | {
      readonly kind: 'cells';
      readonly cells: readonly CellContent[];
      readonly positions: readonly NamedPosition[];
      readonly span?: Span | undefined;
    }
  | { readonly kind: 'count'; readonly count: number; readonly of: number }
  | { readonly kind: 'level'; readonly share: number }
);

export interface CellContent {
  readonly text: string;
  readonly subscript?: string;
  readonly hue: Hue;
  readonly style: CellStyle | undefined;
}

export type NamedPosition = readonly [name: string, after: number];

export const FAULT_WORDS = { crashed: strings.crashed, paused: strings.paused, cutOff: strings.cutOff };

/** The role, or the fault if there is one. A process that is cut off keeps its role, so both are shown if they fit. */
export function statusOf(
  { role, fault }: Pick<CardContent, 'role' | 'fault'>,
  fits: (words: string) => boolean,
): string {
  if (fault === undefined) return role;
  const both = `${role}, ${FAULT_WORDS[fault]}`;
  return fault === 'cutOff' && role !== '' && fits(both) ? both : FAULT_WORDS[fault];
}

export const NOTHING = '–';

/** The scene of the figure with this id, else the protocol's main one. */
export function sceneNamed({ figures = [], scene }: Run['protocol'], figure: string | undefined): typeof scene {
  return figures.filter((one) => typeof one !== 'string').find(({ id }) => id === figure)?.scene ?? scene;
}

export function contentOf(
  { protocol, scenario, trace }: Run,
  world: World,
  figure?: string,
  about?: ProcessId,
): Content {
  const past = trace.prefix(world.events);
  const { preparedFaults } = originOf({ scenario, protocol });
  const wanted =
    sceneNamed(protocol, figure)?.(world, { scenario, trace: past, about, preparedFaults }) ??
    defaultScene(protocol, world, past);
  // A run with a hold is stepped by hand, by clicking cards and messages. A plot has neither, so use the main scene.
  const isByHand = wanted.plots !== undefined && scenario.faults.some(({ kind }) => kind === 'hold');
  const scene: Scene = isByHand
    ? {
        ...(protocol.scene?.(world, { scenario, trace: past }) ?? defaultScene(protocol, world, past)),
        plots: undefined,
      }
    : scenario.labels && wanted.plots
      ? { ...wanted, plots: wanted.plots.map((chart) => withTypes(chart, { scenario, trace })) }
      : wanted;
  const { layout = 'ring', cards = {}, groups = [], pointers = [], caption } = scene;
  const given = Object.entries(cards).flatMap(([id, { name }]) => (name ? [[id, name]] : []));
  const names = { ...Object.fromEntries(given), ...scenario.names };
  // `withNames` caches by scenario object, so a copy makes it scan the workload again.
  const named = { protocol, scenario: given.length === 0 ? scenario : { ...scenario, names } };
  const say: Say = (text = '') =>
    typeof text === 'number' || text === ''
      ? String(text)
      : withNames(named, oneLine(abridged(String(text), LONGEST_TEXT)));
  const hues = huesOf(colorKeysOf(scene), (word) => ownWords(scenario).has(word));
  return {
    scene,
    hues,
    layout,
    cards: world.processes.map((process) => {
      const card = withRole(own(cards, process.id) ?? {}, process, protocol);
      const { rows = [] } = card;
      const clock = clockError(process, world, scenario);
      const waiting = process.status === 'paused' ? process.inbox.length : 0;
      return {
        id: process.id,
        name: oneLine(nameOf(named, process.id)),
        role: say(card.role),
        hue: TONE_HUES[card.tone ?? 'neutral'],
        fault: faultOf(process, world, scenario),
        rows: rows.map((row) => rowContent(row, say, hues)),
        note: waiting > 0 ? strings.messagesWait(waiting) : say(card.note),
        ...(card.color !== undefined && { color: hues.of(card.color) }),
        ...(clock !== undefined && { clock }),
        ...(process.queued > 0 && { queued: process.queued }),
      };
    }),
    groups: groups
      .filter(({ of }) => of.length > 0)
      .map(({ of, label, tone = 'following' }) => ({ of, label: say(label), hue: TONE_HUES[tone] })),
    pointers: pointers.filter(({ from, to }) => from !== to).map((one) => ({ ...one, label: say(one.label) })),
    caption: caption && withNames(named, caption),
    named,
  };
}

type Say = (text: Text | undefined) => string;

function withRole(card: Card, { snapshot }: ProcessState, protocol: Run['protocol']): Card {
  if (card.role !== undefined && card.tone !== undefined) return card;
  const id = protocol.roleOf?.(snapshot, undefined)?.role ?? protocol.describe(snapshot).role;
  const role = protocol.roles.find((one) => one.id === id);
  return { ...card, role: card.role ?? role?.title, tone: card.tone ?? role?.tone };
}

/** Formats the clock's offset as a duration and its drift as a percentage. */
function clockError({ id, clock }: ProcessState, { at }: World, { faults }: Scenario): string | undefined {
  const has = (kind: 'skew' | 'drift') => faults.some((one) => one.kind === kind && one.process === id && one.at <= at);
  if (!has('skew') && !has('drift')) return undefined;
  const signed = (error: number, size: string) => (error === 0 ? [] : `${error < 0 ? '−' : '+'}${size}`);
  const offset = has('skew') || clock.drift === 0 ? clock.reading - at : 0;
  const errors = [
    signed(offset, lengthText(Math.abs(offset))),
    signed(clock.drift, `${Math.abs(clock.drift) / 10_000} %`),
  ];
  return errors.flat().join(', ') || undefined;
}

function faultOf({ id, status }: ProcessState, { at }: World, { faults }: Scenario): CardContent['fault'] {
  if (status !== 'up') return status;
  return faults.some((one) => one.kind === 'isolate' && one.process === id && isInForce(one, at))
    ? 'cutOff'
    : undefined;
}

function rowContent(row: Row, say: Say, hues: Hues): RowContent {
  const head = { label: say(row.label), stable: row.stable === true };
  if ('cells' in row) {
    const positions = Object.entries(row.marks ?? {}).map(([name, after]): NamedPosition => [say(name), after]);
    if (row.cells.length === 0 && positions.length === 0) return { ...head, kind: 'value', text: NOTHING };
    const span = row.span && { ...row.span, label: say(row.span.label) };
    return { ...head, kind: 'cells', cells: row.cells.map((cell) => cellContent(cell, say, hues)), positions, span };
  }
  if ('count' in row) return { ...head, kind: 'count', count: row.count, of: row.of };
  if ('level' in row) return { ...head, kind: 'level', share: row.of > 0 ? row.level / row.of : 0 };
  return { ...head, kind: 'value', text: say(String(row.value ?? '')) || NOTHING };
}

function cellContent(cell: Text | Cell, say: Say, hues: Hues): CellContent {
  const { text, subscript, color, style }: Cell = typeof cell === 'object' ? cell : { text: cell };
  const content = { text: say(text), hue: hues.of(color ?? (style === 'struck' ? 'fault' : 'neutral')), style };
  return subscript === undefined ? content : { ...content, subscript: say(subscript) };
}

/** Whether to highlight a row as changed. Ignores levels, which change constantly, and recoloured text. */
export function hasChanged(old: RowContent, row: RowContent): boolean {
  const held = (one: RowContent) => {
    const cells = one.kind === 'cells' && one.cells.map((cell) => ({ ...cell, hue: cell.text === '' && cell.hue }));
    return JSON.stringify({ ...one, label: '', cells });
  };
  return row.kind !== 'level' && held(old) !== held(row);
}

/** Applies the scenario's `labels` setting to a chart, because a chart supplies its own message labels. */
function withTypes(chart: XyChart, { scenario, trace }: Omit<Run, 'protocol'>): XyChart {
  const marks = chart.marks.map((one) =>
    one.send !== undefined && one.label
      ? { ...one, label: messageLabel(scenario, trace.word(one.send), one.label) }
      : one,
  );
  return { ...chart, marks };
}
