/** The faults of a run, which the renderer adds to every chart. */

import * as figures from '#strings/figures.ts';
import * as titles from '#strings/moments.ts';
import * as strings from '#strings/scene.ts';
import type { Fault, ProcessId, TrueTime } from '../../../core/model/scenario.ts';
import { sendsHitBy } from '../../../core/model/trace/fault-hits.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { Pair, XyChart, XyElement } from '../../../core/scene/xy-chart.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { describeFault } from '../../../story/faults/fault-label.ts';
import { originOf } from '../../../story/origin.ts';
import { wordsOfArrow } from '../input/focus-arrows.ts';
import type { SceneInput } from '../input/scene-input.ts';
import { outagesOf } from './parts.ts';

/** A fault of one process shades only its lane, to this distance in lanes. */
const HALF_BAND = 0.2;

export interface FaultSpan {
  readonly span: Pair;
  readonly label: string;
  /** A chart shows the fault if it is about these processes. */
  readonly of: readonly ProcessId[];
  /** The sentence tells it. */
  readonly isTold?: boolean;
}

export function faultSpans(
  run: Pick<Simulation, 'scenario' | 'protocol'>,
  trace: Trace,
  now: TrueTime,
): readonly FaultSpan[] {
  const { scenario } = run;
  const stopped = trace.lanes.filter((id) => scenario.faults.some((one) => 'process' in one && one.process === id));
  const outages = stopped.flatMap((id) =>
    outagesOf(trace, id, now).map(({ span, kind }) => ({
      span,
      label: `${id} ${kind === 'crash' ? strings.crashed : strings.paused}`,
      of: [id],
    })),
  );
  const others = scenario.faults.flatMap((fault): FaultSpan[] => {
    const described = fault.at <= now && describe(fault, run);
    const until = ('until' in fault ? fault.until : undefined) ?? now;
    return described ? [{ ...described, span: [fault.at, Math.min(until, now)] }] : [];
  });
  return [...outages, ...others];
}

/**
 * Adds the faults that take no time: a lost disk, and at its own moment the user's fault on a clock. So is a message's
 * fault marked, unless the chart has an arrow for it.
 */
export function withInstants(lasting: readonly FaultSpan[], input: SceneInput): readonly FaultSpan[] {
  const { run, world, about, moment, content } = input;
  const { ownFaults } = originOf(run);
  const charted = (content.scene.plots ?? []).flatMap(({ marks }) => marks.map(({ send }) => send));
  const instants = run.scenario.faults.flatMap((fault, index): FaultSpan[] => {
    const isTold = about.faults.some((one) => one.index === index && one.phase === 'begins');
    const isOfClock = isTold && (fault.kind === 'skew' || fault.kind === 'drift') && ownFaults.includes(index);
    const isOfMessage =
      isTold &&
      sendsHitBy(run.trace, index)
        .slice(0, 1)
        .some((send) => !charted.includes(send));
    if (fault.at > world.at || !(fault.kind === 'wipe' || isOfClock || isOfMessage)) return [];
    const at = isTold ? (moment?.at ?? fault.at) : fault.at;
    return [{ span: [at, at], label: describeFault(fault, run.protocol), of: [] }];
  });
  // The crash within a wipe is over at once.
  const isInWipe = ({ span: [from, to] }: FaultSpan) =>
    from === to && run.scenario.faults.some((one) => one.kind === 'wipe' && one.at === from);
  const toldAt = about.faults.some(({ phase }) => phase === 'begins') && world.at > 0 ? moment?.at : undefined;
  return [...lasting.filter((one) => !isInWipe(one)), ...instants].map((one) => ({
    ...one,
    isTold: one.span[0] === toldAt,
  }));
}

/** A message that a fault has hit has the colour of faults, and says what was done to it. */
export function withHitMessages(chart: XyChart, { focus, moment }: SceneInput): XyChart {
  const hit = focus.filter(
    ({ mark, fate, tone }) => mark !== undefined || (fate === 'lost' && tone === 'fault' && moment?.faults?.length),
  );
  if (hit.length === 0) return chart;
  const marks = chart.marks.map((element) => {
    if (element.label === strings.lost && hit.some(({ fate }) => fate === 'lost'))
      return { ...element, label: undefined };
    const arrow = hit.find(({ message }) => message !== undefined && message.send === element.send);
    return arrow ? { ...element, color: 'fault', label: wordsOfArrow(arrow), strong: arrow.weight === 'key' } : element;
  });
  return { ...chart, marks };
}

function describe(
  fault: Fault,
  { scenario: { network }, protocol }: Pick<Simulation, 'scenario' | 'protocol'>,
): Omit<FaultSpan, 'span'> | undefined {
  if (fault.kind === 'partition') return { label: strings.partition, of: [] };
  if (fault.kind === 'isolate') return { label: `${fault.process} ${strings.cutOff}`, of: [fault.process] };
  if (fault.kind === 'slow') return { label: titles.slowsDown(fault.process), of: [fault.process] };
  if (fault.kind === 'corrupt')
    return {
      label: protocol.accidents?.[fault.behaviour] ? describeFault(fault, protocol) : titles.lies(fault.process),
      of: [fault.process],
    };
  if (fault.kind !== 'cut' && fault.kind !== 'degrade') return undefined;
  const of = [fault.from, fault.to].filter((id) => id !== '*');
  const ends = of.length === 0 ? '' : `: ${of.join(fault.bothWays ? ' – ' : ' → ')}`;
  if (fault.kind === 'cut') return { label: of.length === 2 ? strings.cut + ends : describeFault(fault), of };
  // A link that is the same throughout is part of the setup.
  if (fault.at === 0 && fault.until === undefined) return undefined;
  const other = fault.duplicate ? figures.duplicates : strings.changed;
  const isSlow = (fault.delay?.[1] ?? 0) > network.delay[1];
  const change = (fault.loss ?? 0) > network.loss ? strings.lossy : isSlow ? strings.slow : other;
  return { label: change + ends, of };
}

/** Of equal faults, the latest has the label. A chart below another repeats no label. */
export function withFaults(chart: XyChart, [start, end]: Pair, faults: readonly FaultSpan[]): XyChart {
  if (chart.x.unit !== 'time') return chart;
  const shades = faults
    .filter((fault) => concerns(fault, chart) && fault.span[1] >= start)
    .map(({ span, label, of, isTold }, index, all): XyElement => {
      const isNamed = !chart.below && index === all.findLastIndex((one) => one.label === label);
      const style = { color: 'fault', label: isNamed ? label : undefined, strong: isTold };
      const lane = chart.lanes?.indexOf(of.join()) ?? -1;
      const [from, to] = span;
      if (from > end) return { ...style, span: [end, end], label: style.label && figures.later(style.label) };
      if (lane < 0 || of.length === 0 || from === to) return { span, ...style };
      return {
        area: [
          [from, lane - HALF_BAND],
          [to, lane - HALF_BAND],
          [to, lane + HALF_BAND],
          [from, lane + HALF_BAND],
        ],
        ...style,
      };
    });
  return { ...chart, marks: [...shades, ...chart.marks] };
}

export function concerns({ of }: FaultSpan, chart: XyChart): boolean {
  return of.every((id) => chart.of?.includes(id) ?? true);
}
