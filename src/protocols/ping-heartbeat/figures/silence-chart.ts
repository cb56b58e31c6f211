/** One node's signs of life over time, and the timeouts that run out when they stop. */
import * as common from '#strings/scene.ts';
import { type Journey, journeyElements, journeysSince } from '../../common/message-elements.ts';
import type { Pair, ProcessId, RunSoFar, Scene, Trace, World, XyElement } from '../../toolkit.ts';
import { cardsOf, eventsOfKind, firstInMiddle, lengthText, msText, stateIn, statesIn } from '../../toolkit.ts';
import { detector } from '../algorithm/detector.ts';
import { stepsIn } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

/** The time that is shown before and after the playhead, in timeouts. */
const SHOWN = { before: 2.1, after: 0.7 };
const MAX_MESSAGES = 40;
const LOOKED_AT = 50;
/** The distance of a timeout from its lane, in lanes. */
const ASIDE = 0.17;

interface Watch {
  readonly observer: ProcessId;
  readonly subject: ProcessId;
  readonly lanes: readonly ProcessId[];
}

export function silenceChart(world: World, { scenario, trace, preparedFaults = [] }: RunSoFar): Scene {
  const { processes, faults, options } = scenario;
  const firstHit = (some: typeof faults) =>
    some.flatMap((one) => ('process' in one && processes.includes(one.process) ? [one.process] : []))[0];
  const middle = firstHit(preparedFaults) ?? processes[1] ?? '';
  const failing = firstHit(faults) ?? middle;
  const lanes = firstInMiddle([middle, ...processes.filter((id) => id !== middle)]);
  const opinion = opinionsIn(trace).at(-1);
  // A crash that may be announced has messages to show before anybody has an opinion on it.
  const crash = options.crashNotice
    ? eventsOfKind(trace, 'crash').findLast((id) => id > (opinion?.id ?? -1))
    : undefined;
  const latest = crash === undefined ? opinion : undefined;
  const subject = (crash === undefined ? latest?.detail.process : trace.lanes[trace.lane(crash)]) ?? failing;
  const neighbors = lanes.filter((_, index) => Math.abs(index - lanes.indexOf(subject)) === 1);
  const main = latest?.process ?? neighbors[0] ?? '';
  const { timeout = 1, period = 1 } = statesIn(detector, world)[0] ?? {};
  const unit = Math.max(timeout, period);
  const from = Math.max(0, world.at - SHOWN.before * unit);
  const journeys = journeysSince(trace, from, world.at);
  const marks = (neighbors.includes(main) ? neighbors : [main]).flatMap((observer) => {
    const watch = { observer, subject, lanes };
    return [
      ...signsOfLife(watch, journeys, trace, observer === main),
      ...suspicion(watch, from, world, trace, observer === main),
    ];
  });
  const beats = journeys.filter((one) => one.from === subject && trace.word(one.send) === 'Heartbeat');
  const sent: XyElement = { dots: beats.map(({ sentAt }) => [sentAt, lanes.indexOf(subject)]), color: 'leading' };
  const to = from + (SHOWN.before + SHOWN.after) * unit;
  return {
    cards: cardsOf(world, () => ({ role: '', tone: 'neutral' })),
    plots: [{ x: { title: common.time, unit: 'time', from, to }, lanes, marks: [...marks, sent] }],
  };
}

function opinionsIn(trace: Trace) {
  const latest = { latest: LOOKED_AT };
  return [...stepsIn('suspect', trace, latest), ...stepsIn('trust', trace, latest)].sort((a, b) => a.id - b.id);
}

/** Of the main observer's messages, the first arrival of each type has a label. */
function signsOfLife(
  { observer, subject, lanes }: Watch,
  all: readonly Journey[],
  trace: Trace,
  isMain: boolean,
): readonly XyElement[] {
  const isPing = ({ send }: Journey) => trace.word(send) === 'Ping';
  const journeys = all
    .filter((one) =>
      isPing(one) ? one.from === observer && one.to === subject : one.from === subject && one.to === observer,
    )
    .slice(-MAX_MESSAGES);
  return journeys.flatMap((one) => {
    const type = trace.word(one.send);
    const isNamed = one === journeys.find(({ send, fate }) => fate === 'arrived' && trace.word(send) === type);
    const isNotice = type === 'CrashNotice';
    const name = type === 'Heartbeat' ? strings.heartbeat : type.toLowerCase();
    const usual = one.fate === 'under way' ? common.stillUnderWay : isNamed ? name : undefined;
    const label = isNotice ? strings.crashNotice : usual;
    const color = isPing(one) || isNotice ? 'now' : 'leading';
    return journeyElements(
      one,
      [lanes.indexOf(one.from), lanes.indexOf(one.to)],
      isMain || isNotice ? { color, label, side: isPing(one) ? 'left' : 'right' } : {},
    );
  });
}

/** The observer's latest suspicion, and the timeout that led to it. */
function suspicion(
  { observer, subject, lanes }: Watch,
  since: number,
  world: World,
  trace: Trace,
  isMain: boolean,
): readonly XyElement[] {
  const own = opinionsIn(trace).filter(({ process, detail }) => process === observer && detail.process === subject);
  const step = own.findLast(({ id }) => trace.word(id) === 'suspect');
  if (step === undefined) return [];
  const crash = trace
    .landmarks(step.id)
    .find((id) => trace.kind(id) === 'crash' && trace.lane(id) === trace.lane(step.id));
  const trust = own.find(({ id }) => id > step.id);
  const end = Math.min(trust?.at ?? world.at, crash === undefined ? world.at : trace.at(crash));
  if (end < since) return [];
  const y = lanes.indexOf(observer);
  const color = isMain ? 'fault' : 'neutral';
  const label = `${strings.suspected} ${subject}`;
  const start: Pair = [step.at, y];
  const line: XyElement = { curve: [start, [end, y]], color };
  // A dot at the edge would give an earlier suspicion a false time.
  const marks: XyElement[] =
    step.at < since
      ? [{ ...line, label }]
      : [line, { dots: [start], color, label, side: 'right', strong: isMain && !trust }];
  if (trust)
    marks.push({ dots: [[trust.at, y]], color: 'leading', label: `${strings.trusted} ${subject}`, side: 'right' });
  const isAnnounced = trace.kind(trace.cause(step.id)) === 'receive';
  const setBy = trace.cause(trace.cause(step.id));
  const setAt = setBy < 0 ? 0 : trace.at(setBy);
  if (!(isMain || isAnnounced) || setAt === step.at) return marks;
  const { timeout = 0 } = stateIn(detector, world, observer) ?? {};
  const side = y > lanes.indexOf(subject) ? 'below' : 'above';
  const level = y + (side === 'below' ? ASIDE : -ASIDE);
  const tail: Pair = [setAt, level];
  const isTimeout = step.at - setAt === timeout && !isAnnounced;
  const length = isTimeout ? strings.timeout(msText(timeout)) : lengthText(step.at - setAt);
  return [...marks, { arrow: [tail, [step.at, level]], both: true, color, label: length, side }];
}
