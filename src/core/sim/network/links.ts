/** The state of every directed link. Immutable: a fault replaces it. */

import type { Fault, LinkEnds, Network, ProcessId, Range } from '../../model/scenario.ts';
import { applyFaultEvent, NEW_LINK } from '../engine/lifecycle.ts';
import type { Snapshot } from '../statechart/machine.ts';

export interface LinkParameters {
  /** Parts per million, to keep the arithmetic in integers. */
  readonly lossPpm: number;
  readonly duplicatePpm: number;
  readonly delay: Range;
}

export interface Links {
  /** `S1-S2` and so on. Like the next three arrays, indexed by `from × lanes + to`. */
  readonly names: readonly string[];
  readonly charts: readonly Snapshot[];
  readonly open: readonly boolean[];
  readonly figures: readonly LinkParameters[];
  /** Indices of the active `degrade` faults, oldest first. */
  readonly degrading: readonly number[];
}

export function newLinks(lanes: readonly ProcessId[], network: Network): Links {
  const count = lanes.length ** 2;
  const names: string[] = [];
  for (const from of lanes) for (const to of lanes) names.push(`${from}-${to}`);
  return {
    names,
    charts: new Array<Snapshot>(count).fill(NEW_LINK),
    open: new Array<boolean>(count).fill(true),
    figures: new Array<LinkParameters>(count).fill(figuresOf(network)),
    degrading: [],
  };
}

/** The directed links that a fault cuts, as `from × lanes + to`. */
export function linksCutBy(fault: Fault, lanes: readonly ProcessId[]): number[] {
  switch (fault.kind) {
    case 'cut':
      return pairs(lanes, (from, to) => coversLink(fault, from, to));
    case 'isolate':
      return pairs(lanes, (from, to) => from === fault.process || to === fault.process);
    case 'partition': {
      const group = new Map(
        fault.groups.flatMap((members, index) => members.map((member) => [member, index] as const)),
      );
      return pairs(lanes, (from, to) => {
        const [a, b] = [group.get(from), group.get(to)];
        return a !== undefined && b !== undefined && a !== b;
      });
    }
    default:
      return [];
  }
}

export function withCuts(links: Links, cut: readonly number[], type: 'cut' | 'heal', by: number): Links {
  const charts = links.charts.slice();
  const open = links.open.slice();
  // Most links share the same snapshot, so each distinct one makes the transition only once.
  const next = new Map<Snapshot, Snapshot>();
  for (const link of cut) {
    const before = charts[link] as Snapshot;
    const chart = next.get(before) ?? applyFaultEvent(before, type, by);
    next.set(before, chart);
    charts[link] = chart;
    open[link] = chart.value === 'open';
  }
  return { ...links, charts, open };
}

export function linksDegradedBy(fault: Fault, lanes: readonly ProcessId[]): number[] {
  return fault.kind === 'degrade' ? pairs(lanes, (from, to) => coversLink(fault, from, to)) : [];
}

/** Whether a cut or a degradation acts on the directed link. */
export function coversLink(ends: LinkEnds, from: ProcessId, to: ProcessId): boolean {
  const goes = (a: ProcessId, b: ProcessId) => [a, '*'].includes(ends.from) && [b, '*'].includes(ends.to);
  return goes(from, to) || (ends.bothWays && goes(to, from));
}

/** Whether the fault is a cut that names both its ends. */
export function cutsOneLink(fault: Fault): boolean {
  return fault.kind === 'cut' && fault.from !== '*' && fault.to !== '*';
}

/** Recomputes loss, duplication and delay from the active `degrade` faults. Later faults override earlier ones. */
export function withDegrades(
  links: Links,
  degrading: readonly number[],
  faults: readonly Fault[],
  network: Network,
  lanes: readonly ProcessId[],
): Links {
  const normal = figuresOf(network);
  const figures = new Array<LinkParameters>(lanes.length * lanes.length).fill(normal);
  for (const index of degrading) {
    const fault = faults[index];
    if (fault?.kind !== 'degrade') continue;
    for (const link of linksDegradedBy(fault, lanes)) {
      const before = figures[link] as LinkParameters;
      figures[link] = {
        lossPpm: fault.loss === undefined ? before.lossPpm : toPpm(fault.loss),
        duplicatePpm: fault.duplicate === undefined ? before.duplicatePpm : toPpm(fault.duplicate),
        delay: fault.delay ?? before.delay,
      };
    }
  }
  return { ...links, figures, degrading };
}

function figuresOf({ loss, duplicate, delay }: Network): LinkParameters {
  return { lossPpm: toPpm(loss), duplicatePpm: toPpm(duplicate), delay };
}

function toPpm(probability: number): number {
  return Math.round(probability * 1_000_000);
}

function pairs(lanes: readonly ProcessId[], matches: (from: ProcessId, to: ProcessId) => boolean): number[] {
  const found: number[] = [];
  lanes.forEach((from, a) => {
    lanes.forEach((to, b) => {
      if (a !== b && matches(from, to)) found.push(a * lanes.length + b);
    });
  });
  return found;
}
