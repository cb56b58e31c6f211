/** Building blocks for the charts of protocols. */
import * as figures from '#strings/figures.ts';
import type { ProcessId, TrueTime } from '../../../core/model/scenario.ts';
import type { Scan } from '../../../core/model/trace/scan.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Card } from '../../../core/scene/scene.ts';
import type { Axis, ElementStyle, Pair, XyElement } from '../../../core/scene/xy-chart.ts';
import { fateOf } from '../../../story/find-messages.ts';

export type { Scene } from '../../../core/scene/scene.ts';
export type { Pair, XyChart, XyElement } from '../../../core/scene/xy-chart.ts';
export { heightAt } from './curves.ts';
export { pageAt } from './thinned.ts';

export function timeAxis(from: TrueTime, to?: TrueTime): Axis {
  return { title: figures.time, unit: 'time', from, to };
}

/** Plain tiles in this order, each with a few words. */
export function tiles(
  ids: readonly ProcessId[],
  roleOf: (id: ProcessId) => string = () => '',
): Record<ProcessId, Card> {
  return Object.fromEntries(ids.map((id) => [id, { role: roleOf(id), tone: 'neutral' }]));
}

/** The colour of the series at `index`. It is none of a state. */
export function seriesColor(index: number): string {
  return `series ${index + 1}`;
}

/** Reads only the events in view, so that a chart costs the same in a run of any length. */
export function scanSince<Result>(scan: Scan<Result>, trace: Trace, since: TrueTime): Result {
  for (let id = trace.countAt(since - 1); id < trace.length; id += 1) scan.read(trace, id);
  return scan.result(trace);
}

interface Outage {
  readonly span: Pair;
  readonly kind: 'crash' | 'pause';
}

/** The times at which a process was paused or down. */
export function outagesOf(trace: Trace, process: ProcessId, now: TrueTime): readonly Outage[] {
  const events: EventId[] = [];
  for (const kind of ['crash', 'restart', 'pause', 'resume'] as const)
    for (let id = trace.next(kind, 0); id < trace.length; id = trace.next(kind, id + 1))
      if (trace.lanes[trace.lane(id)] === process) events.push(id);
  return events
    .sort((a, b) => a - b)
    .flatMap((id, index): Outage[] => {
      const kind = trace.kind(id);
      const end = events[index + 1];
      if (kind !== 'crash' && kind !== 'pause') return [];
      return [{ span: [trace.at(id), end === undefined ? now : trace.at(end)], kind }];
    });
}

export function isDown(trace: Trace, process: ProcessId, at: TrueTime): boolean {
  return outagesOf(trace, process, Infinity).some(
    ({ span, kind }) => kind === 'crash' && span[0] <= at && at < span[1],
  );
}

/** A message between two lanes: dashed and short of its lane while it travels, and ending in a cross if it was lost. */
export function messageElements(
  trace: Trace,
  send: EventId,
  now: TrueTime,
  [from, to]: Pair,
  style: ElementStyle,
): readonly XyElement[] {
  const end = fateOf(trace, send);
  const start: Pair = [trace.at(send), from];
  if (end === undefined) return [{ ...style, send, arrow: [start, [now, from + 0.55 * (to - from)]], dashed: true }];
  if (trace.kind(end) === 'receive' || trace.word(end) === 'crashed')
    return [{ ...style, send, arrow: [start, [trace.at(end), to]] }];
  const tip: Pair = [trace.at(end), from + 0.6 * (to - from)];
  return [
    { ...style, send, curve: [start, tip], color: 'fault' },
    { dots: [tip], crosses: true, color: 'fault' },
  ];
}
