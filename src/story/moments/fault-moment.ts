/** Tells an instant that has faults: all of them, and the most important other event. */
import { distinct, type Words, withPhrases } from '#say';
import { reconnected } from '#strings/moments.ts';
import * as strings from '#strings/world.ts';
import { present } from '../../core/base/assert.ts';
import { joined, withoutStop } from '../../core/base/words.ts';
import type { Fault } from '../../core/model/scenario.ts';
import { findSend } from '../../core/model/trace/find-send.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import { linksCutBy } from '../../core/sim/network/links.ts';
import { withNames } from '../names.ts';
import { isAction, originOf } from '../origin.ts';
import { type FaultOccurrence, groupOf } from './fault-occurrences.ts';
import { fittingAt } from './fit.ts';
import { type Moment, worded } from './moment-type.ts';
import { cutKey, tellFault } from './tell-fault.ts';

type MomentOf = (event: EventId) => Moment | undefined;

/** The strip has no room for more letters. */
const LONGEST_TITLE = 30;

/** `other`: the instant's most important event besides the faults. `told` gives the protocol's sentence for an event. */
export function faultMoment(
  run: Simulation,
  occurrences: readonly FaultOccurrence[],
  other: Moment | undefined,
  told: MomentOf,
): Moment | undefined {
  const faults = faultsOf(run, occurrences);
  const unsaid = occurrences.filter((occurrence) => !isToldBy(run, occurrence, other));
  const next = other?.weight === 'detail' && unsaid.length === occurrences.length ? undefined : other;
  const changes = unsaid.filter(
    (occurrence) => !isSuperseded(run, occurrence, occurrences) && !isTwin(run, occurrence, unsaid),
  );
  const first = changes.length > 0 ? momentOfOccurrences(run, changes, told, !next) : undefined;
  const main = [next, first].find((one) => one?.weight === 'harm') ?? next ?? first;
  if (main === undefined) return undefined;
  const more = faults.length - occurrences.filter(isStart).length;
  const isOneKind = occurrences.every(({ fault }) => fault.kind === occurrences[0]?.fault.kind);
  const group = more > 0 ? (isOneKind ? strings.moreOfThisKind : strings.moreOfTheseKinds)(more) : '';
  // A process that sends and then crashes is told in that order.
  const isEarlier = changes.every(({ event }) => event > (next?.event ?? Infinity));
  const inOrder = (own: Words | undefined) => (isEarlier ? [next?.said, own, group] : [own, group, next?.said]);
  const words = fittingAt(run, main.at, inOrder(first?.said), inOrder(tellOccurrences(run, changes)), [
    listTitles(run, changes),
    group,
    next?.said,
  ]);
  const { isEdited, ownFaults } = originOf(run);
  const isClick = isEdited && main.weight === 'turn' && changes.some(({ index }) => ownFaults.includes(index));
  const { title } = (isClick && first) || main;
  const weight = main.weight === 'detail' && first ? 'turn' : main.weight;
  // Only the main sentence has its marks in the picture.
  return { ...main, ...worded(withPhrases(words, main.said.phrases)), title, faults, weight };
}

/** A single fault is told in the protocol's words, if it has any. Several are listed. */
function momentOfOccurrences(
  run: Simulation,
  occurrences: readonly FaultOccurrence[],
  told: MomentOf,
  hasRoom: boolean,
): Moment {
  const { trace } = run;
  const occurrence = present(occurrences.findLast(({ phase }) => phase === 'begin') ?? occurrences.at(-1), 'fault');
  const { event } = occurrence;
  const { title, text, remark, isUnusual } = tellFault(run, occurrence);
  // The crash within a wipe is over at once, so its sentence would be false.
  const events = occurrence.fault.kind === 'wipe' ? [event] : occurrence.events;
  const moment: Moment = (isUnusual ? undefined : events.map(told).findLast(Boolean)) ?? {
    at: trace.at(event),
    event,
    process: trace.lanes[trace.lane(event)],
    title: String(title),
    ...worded(joined([text, hasRoom && remark])),
    weight: 'turn',
    focus: focusOn(run, occurrences),
  };
  if (occurrences.length === 1) return moment;
  if (isOneHeal(run, occurrences)) return { ...moment, title: reconnected, ...worded(strings.partitionEnds) };
  const list = tellOccurrences(run, occurrences);
  const heading =
    withNames(run, list).length <= LONGEST_TITLE ? withoutStop(list) : strings.faultCount(occurrences.length);
  return { ...moment, title: String(heading), ...worded(joined([list, moment.consequence])) };
}

/** Whether the faults all end, all of them cut links, and no link stays cut. */
function isOneHeal(run: Simulation, occurrences: readonly FaultOccurrence[]): boolean {
  const { trace } = run;
  const heals = ({ phase, fault }: FaultOccurrence) => phase === 'end' && linksCutBy(fault, trace.lanes).length > 0;
  return (
    occurrences.every(heals) && passingWorld(run, trace.at(occurrences[0]?.event ?? 0)).links.every(({ cut }) => !cut)
  );
}

/** The shortest way to tell faults. */
function listTitles(run: Simulation, occurrences: readonly FaultOccurrence[]): Words {
  const titles = occurrences.map((occurrence) => String(tellFault(run, occurrence).title));
  return joined(
    [...new Set(titles)].map((title) => strings.repeated(title, titles.filter((one) => one === title).length)),
  );
}

/** A cut that gives way to the next at once does not heal: a partition to any other, or a cut to one of the same links. */
function isSuperseded(
  { trace }: Simulation,
  { phase, fault }: FaultOccurrence,
  occurrences: readonly FaultOccurrence[],
): boolean {
  const links = phase === 'end' ? linksCutBy(fault, trace.lanes) : [];
  const replaces = (next: Fault) =>
    (fault.kind === 'partition' && next.kind === 'partition') ||
    links.every((link) => linksCutBy(next, trace.lanes).includes(link));
  return links.length > 0 && occurrences.some((one) => one.phase === 'begin' && replaces(one.fault));
}

/** Of two like cuts that begin or end together, only the first is told. */
function isTwin(run: Simulation, occurrence: FaultOccurrence, occurrences: readonly FaultOccurrence[]): boolean {
  const { fault, phase, event } = occurrence;
  const key = phase === 'moot' ? undefined : cutKey(run, fault, event);
  const isLike = (one: FaultOccurrence) => one.phase === phase && cutKey(run, one.fault, event) === key;
  return key !== undefined && occurrences.find(isLike) !== occurrence;
}

function isStart({ phase }: FaultOccurrence): boolean {
  return phase === 'begin' || phase === 'moot';
}

/** The faults that begin here, and the groups that they speak for. */
export function faultsOf(run: Simulation, occurrences: readonly FaultOccurrence[]): readonly number[] {
  const indices = occurrences.filter(isStart).flatMap(({ index, fault }) => {
    const group = groupOf(run, index);
    return group[0] === index && !isAction(run, fault) ? group : [index];
  });
  return [...new Set(indices)].sort((a, b) => a - b);
}

/** An action is told by what it causes. Any other fault only by a sentence that says that it covers it. */
function isToldBy(run: Simulation, occurrence: FaultOccurrence, other: Moment | undefined): boolean {
  const { fault, phase } = occurrence;
  if (other === undefined || phase === 'moot') return false;
  const isHere = !('process' in fault) || fault.process === other.process;
  if (fault.kind !== 'hold' && isAction(run, fault) && isHere) return true;
  return other.covers?.(fault) === true && !tellFault(run, occurrence).isUnusual;
}

function focusOn({ trace }: Simulation, occurrences: readonly FaultOccurrence[]): Moment['focus'] {
  const sends = occurrences.flatMap(({ event, fault }) =>
    trace.kind(event) === 'lost' ? [trace.cause(event)] : ('message' in fault && findSend(trace, fault.message)) || [],
  );
  const now = trace.at(occurrences[0]?.event ?? 0);
  return { chain: 1, sends: sends.filter((send) => trace.kind(send) === 'send' && trace.at(send) <= now) };
}

/** Like faults share a sentence: "S1, S2 and S3 crash." */
export function tellOccurrences(run: Simulation, occurrences: readonly FaultOccurrence[]): Words {
  const all = occurrences.map((occurrence) => ({ ...tellFault(run, occurrence), fault: occurrence.fault }));
  const sentences = all.map(({ text, shared }) => {
    const names = all.flatMap((one) => (one.shared === shared && 'process' in one.fault ? [one.fault.process] : []));
    return shared?.([...new Set(names)], new Set(names).size) ?? text;
  });
  return joined(distinct(sentences));
}
