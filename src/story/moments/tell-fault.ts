/** The sentences and titles of faults, whatever the protocol. */

import type { Words } from '#say';
import * as titles from '#strings/moments.ts';
import * as strings from '#strings/world.ts';
import { unreachable } from '../../core/base/assert.ts';
import { abridged, joined, lengthText } from '../../core/base/words.ts';
import { linesOfLabel } from '../../core/model/mark.ts';
import type { Fault, LinkEnds, ProcessId } from '../../core/model/scenario.ts';
import { findSend } from '../../core/model/trace/find-send.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { isCut, tellObstacles, tellSides } from '../../core/sim/define/obstacles.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import { endOf } from '../../core/sim/engine/script.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import { linksCutBy } from '../../core/sim/network/links.ts';
import { promptNamed, promptsOf } from '../../core/sim/protocol/runtime.ts';
import { hitsAllOfKind } from '../../core/sim/staging/written.ts';
import type { StrokeLine } from '../../core/sim/strokes/stroke-lines.ts';
import { endsOf } from '../find-messages.ts';
import { isAction, originOf } from '../origin.ts';
import { messageOf, timerWords } from '../path/message-words.ts';
import { tellUnsent, whyStagedLineFailed } from '../staging/tell-staged.ts';
import { type FaultOccurrence, faultOccurrencesAt } from './fault-occurrences.ts';

/** How many characters of an author's label a sentence quotes. */
const QUOTED_LABEL = 40;

export interface FaultWords {
  readonly title: Words;
  readonly text: Words;
  /** The text for the history row, if `text` is too long or too vague for it. */
  readonly row?: Words | undefined;
  /** A second sentence, shown if nothing else shares the fault's moment. */
  readonly remark?: Words | false;
  /**
   * Builds one sentence for several processes. Simultaneous faults that have the same function here share a sentence.
   */
  readonly shared?: (names: readonly string[], count: number) => Words;
  /** The fault did not do what its kind usually does, so the protocol's sentence for it is not used. */
  readonly isUnusual?: boolean;
}

export function tellFault(run: Simulation, occurrence: FaultOccurrence): FaultWords {
  const { trace } = run;
  const { fault, phase, event } = occurrence;
  if (phase === 'moot')
    return {
      title: titles.noTarget,
      text: joined([tellMoot(run, fault), whyStagedLineFailed(run, fault) && strings.faultDoesNothing]),
      isUnusual: true,
    };
  if (phase === 'end') return tellEnd(run, occurrence);
  if (phase === 'begin' && repeatsCut(run, occurrence))
    return { title: titles.staysCut, text: strings.cutAgain, isUnusual: true };
  const words: FaultWords =
    trace.kind(event) === 'lost'
      ? { title: titles.messageLost, text: tellLoss(run, event) }
      : tellBegin(run, occurrence);
  if (hitsAllOfKind(fault)) {
    const andMore = (text: Words) => joined([text, strings.soDoMore]);
    return { ...words, text: andMore(words.text), row: words.row && andMore(words.row), isUnusual: true };
  }
  const unsent = trace.kind(event) === 'crash' ? tellUnsent(run, fault) : undefined;
  return unsent ? { title: words.title, text: unsent, isUnusual: true } : words;
}

function tellPartition(groups: readonly (readonly ProcessId[])[]): FaultWords {
  const [one = [], other = []] = groups;
  if (groups.length > 2) return { title: titles.partition, text: strings.cutIntoParts(groups.length) };
  const [few, many] = one.length <= other.length ? [one, other] : [other, one];
  return {
    title: titles.partition,
    text: strings.partitioned(one, other),
    row: strings.areSplitOff(few, few.length, many),
  };
}

function tellTrigger(run: Simulation, fault: Extract<Fault, { kind: 'trigger' }>): FaultWords {
  const { process } = fault;
  if (isAction(run, fault))
    return { title: titles.acts(process), text: strings.isPrompted(process, actionTitle(run, fault)) };
  const timer = timerTitle(run, fault);
  const words = shared(titles.timerFires, strings.firesEarly, process);
  return { ...words, remark: strings.timerIs(timer), row: strings.isFiredEarly(timer, process) };
}

function tellBegin(run: Simulation, occurrence: FaultOccurrence): FaultWords {
  const { fault } = occurrence;
  switch (fault.kind) {
    case 'crash':
    case 'restart':
    case 'pause':
      return tellProcessChange(run, occurrence, fault.process);
    case 'wipe': {
      const tell = run.trace.kind(occurrence.event) === 'restart' ? strings.restartedEmpty : strings.wiped;
      return {
        title: titles.losesDisk(fault.process),
        text: tell(fault.process),
        isUnusual: !isPlainRestart(run, occurrence),
      };
    }
    case 'partition':
      return tellPartition(fault.groups.map((group) => presentIn(run, group, occurrence.event)));
    case 'isolate':
      return shared(titles.isCutOff(fault.process), strings.isolated, fault.process);
    case 'cut':
      return { title: titles.linkCut, text: tellCut(fault) };
    case 'degrade':
      return { title: titles.linkChanges, text: tellDegrade(fault) };
    case 'skew':
      return {
        title: titles.clockJumps,
        text: strings.clockJumps(fault.process, fault.by > 0, lengthText(Math.abs(fault.by))),
      };
    case 'drift':
      return {
        title: titles.clockDrifts,
        text: strings.clockDrifts(fault.process, fault.ppm > 0, String(Math.abs(fault.ppm) / 10_000)),
      };
    case 'slow':
      return { title: titles.slowsDown(fault.process), text: strings.slowsDown(fault.process, lengthText(fault.by)) };
    case 'snooze':
      return shared(titles.timersWait, strings.timersWait, fault.process);
    case 'hold':
      return { title: titles.takeOver, text: strings.held };
    case 'corrupt':
      return shared(titles.lies(fault.process), strings.lies, fault.process);
    case 'trigger':
      return tellTrigger(run, fault);
    case 'drop':
    case 'lose':
      return {
        title: titles.messageLost,
        text: strings.isDropped(messageAt(run, fault.message)),
        row: strings.drops(messageAt(run, fault.message)),
      };
    case 'duplicate':
      return { title: titles.messageDuplicated, text: strings.isDuplicated(messageAt(run, fault.message)) };
    case 'delay':
      return {
        title: titles.messageDelayed,
        text: strings.isDelayed(messageAt(run, fault.message), lengthText(fault.by)),
      };
    case 'deliver':
      return { title: titles.messageArrives, text: strings.isDelivered(messageAt(run, fault.message)) };
    default:
      return unreachable(fault);
  }
}

/** A key that is equal for two faults of one kind that separate the same processes, however they are written. */
export function cutKey(run: Simulation, fault: Fault, event: EventId): string | undefined {
  if (fault.kind === 'isolate') return `isolate ${fault.process}`;
  if (fault.kind === 'cut')
    return fault.bothWays ? [fault.from, fault.to].sort().join('-') : `${fault.from}>${fault.to}`;
  if (fault.kind !== 'partition') return undefined;
  const sides = fault.groups.map((group) => presentIn(run, group, event).toSorted().join());
  return sides.sort().join('/');
}

/** Whether an earlier fault with the same cut was still in force up to this instant. */
function repeatsCut(run: Simulation, { fault, event }: FaultOccurrence): boolean {
  const key = cutKey(run, fault, event);
  if (key === undefined) return false;
  return run.scenario.faults.some(
    (other) =>
      other.at < fault.at &&
      (endOf(other) ?? Infinity) >= fault.at &&
      cutKey(run, other, event) === key &&
      faultOccurrencesAt(run, other.at).some((one) => one.fault === other && one.phase === 'begin'),
  );
}

/**
 * The members of `group` that take part in the run by this event. A client that an edit adds later is also given a side
 * in a partition. It is left out, so that the edit does not change the sentence.
 */
function presentIn(run: Simulation, group: readonly ProcessId[], event: EventId): readonly ProcessId[] {
  const { trace, scenario } = run;
  const senders = trace.calls(0, trace.countAt(trace.at(event))).map((id) => trace.lanes[trace.lane(id)]);
  const known = [...scenario.processes, ...(originOf(run).original?.clients ?? []), ...senders];
  const present = group.filter((id) => known.includes(id));
  return present.length > 0 ? present : group;
}

function tellEnd(run: Simulation, occurrence: FaultOccurrence): FaultWords {
  const { fault } = occurrence;
  const title = titles.faultEnds;
  // If the process is still down or paused, say so, because the end of this fault does not help it yet.
  const stateOf = (process: ProcessId) =>
    tellObstacles(passingWorld(run, run.trace.at(occurrence.event)), undefined, [process]);
  switch (fault.kind) {
    case 'crash':
    case 'pause':
      return tellProcessChange(run, occurrence, fault.process);
    case 'partition':
      return tellHealing(run, occurrence, strings.partitionEnds);
    case 'isolate':
      return tellHealing(run, occurrence, joined([strings.isolationEnds(fault.process), stateOf(fault.process)]));
    case 'cut':
      return tellHealing(run, occurrence, tellCutEnd(fault));
    case 'hold':
      return { title, text: strings.holdEnds };
    case 'corrupt':
      return { title, text: joined([strings.isHonest(fault.process), stateOf(fault.process)]) };
    case 'drift':
      return { title, text: strings.driftEnds(fault.process) };
    case 'slow':
      return { title, text: strings.speedsUp(fault.process, lengthText(fault.by)) };
    case 'snooze':
      return shared(title, strings.timersRun, fault.process);
    default:
      return { title, text: strings.degradationEnds };
  }
}

/** Whether a wipe is the same as a normal restart, because the process had nothing in stable storage. */
function isPlainRestart(run: Simulation, { event }: FaultOccurrence): boolean {
  const { trace } = run;
  if (trace.kind(event) !== 'restart') return false;
  const before = passingWorld(run, Math.max(trace.at(event) - 1, 0)).processes[trace.lane(event)];
  return Object.keys(before?.stable ?? {}).length === 0;
}

/**
 * Describes what actually happened to the process. With overlapping faults, that may differ from what the fault
 * specifies.
 */
function tellProcessChange(run: Simulation, { event, phase }: FaultOccurrence, process: ProcessId): FaultWords {
  const at = run.trace.at(event);
  const kind = run.trace.kind(event);
  // Explain what a crash or a pause means only the first time in a run.
  const isFirst = eventsOfKind(run.trace, kind)[0] === event;
  switch (kind) {
    case 'crash':
      return { ...shared(titles.crashes(process), strings.crashed, process), remark: isFirst && strings.crashIsSilent };
    case 'pause':
      return { ...shared(titles.pauses(process), strings.paused, process), remark: isFirst && strings.pauseIsSilent };
    case 'resume':
      return {
        ...shared(titles.resumes(process), strings.resumed, process),
        remark: isFirst && strings.pauseIsUnnoticed,
      };
    case 'restart':
      if (run.trace.word(event) === 'wiped')
        return { title: titles.restarts(process), text: strings.restartedEmpty(process), isUnusual: true };
      return {
        ...shared(titles.restarts(process), strings.restarted, process),
        remark: isFirst && strings.onlyDiskIsLeft,
      };
    default: {
      const state = tellObstacles(passingWorld(run, at), undefined, [process]);
      const text = joined([(phase === 'begin' ? strings.hitsAgain : strings.endsUnnoticed)(process), state]);
      return { title: titles.noChange, text, isUnusual: true };
    }
  }
}

/**
 * Uses the text `healed` only if no other fault still cuts one of this fault's links. After a partition, no link at all
 * may still be cut.
 */
function tellHealing(run: Simulation, { fault, event }: FaultOccurrence, healed: Words): FaultWords {
  const { lanes } = run.trace;
  const world = passingWorld(run, run.trace.at(event));
  const present = presentIn(run, lanes, event);
  const amongPresent = tellSides({
    ...world,
    processes: world.processes.filter(({ id }) => present.includes(id)),
    links: world.links.filter(({ from, to }) => present.includes(from) && present.includes(to)),
  });
  // Mention a client without requests only if its links are the only ones still cut.
  const rest = amongPresent || tellSides(world);
  const staysCut = (link: number) =>
    isCut(world, lanes[Math.floor(link / lanes.length)] ?? '', lanes[link % lanes.length] ?? '');
  const links = linksCutBy(fault, lanes);
  const isHealed = rest === '' || (fault.kind !== 'partition' && !links.some(staysCut));
  const text = isHealed ? healed : joined([links.every(staysCut) ? strings.nothingHeals : strings.partlyHeals, rest]);
  return { title: rest === '' ? titles.reconnected : titles.cutEnds, text, isUnusual: rest !== '' };
}

function shared(title: Words, tell: NonNullable<FaultWords['shared']>, process: ProcessId): FaultWords {
  return { title, text: tell([process], 1), shared: tell };
}

function tellCut({ from, to, bothWays }: LinkEnds): Words {
  if (from !== '*' && to !== '*') return (bothWays ? strings.cutBothWays : strings.cutOneWay)(from, to);
  if (from === to) return strings.allCut;
  if (bothWays) return strings.isolated([from === '*' ? to : from], 1);
  return from === '*' ? strings.allCutTo(to) : strings.allCutFrom(from);
}

function tellCutEnd({ from, to, bothWays }: LinkEnds): Words {
  if (from !== '*' && to !== '*') return (bothWays ? strings.worksBothWays : strings.worksOneWay)(from, to);
  if (from === to) return strings.partitionEnds;
  if (bothWays) return strings.isolationEnds(from === '*' ? to : from);
  return from === '*' ? strings.allWorkTo(to) : strings.allWorkFrom(from);
}

function tellDegrade({ from, to, bothWays, loss, duplicate, delay }: Extract<Fault, { kind: 'degrade' }>): Words {
  const percent = (share: number) => String(Math.round(share * 1e6) / 1e4);
  const changes = [
    ...(loss === undefined ? [] : [strings.lossOf(percent(loss))]),
    ...(duplicate === undefined ? [] : [strings.duplicatesOf(percent(duplicate))]),
    ...(delay === undefined ? [] : [strings.delayOf([...new Set(delay)].map(lengthText).join(' – '))]),
  ];
  if (from === '*' && to === '*') return strings.allDegraded(changes);
  const name = (end: string) => (end === '*' ? strings.theOthers : end);
  return strings.degraded(name(from), name(to), bothWays, changes);
}

export function tellLoss(run: Simulation, lost: EventId): Words {
  const { trace } = run;
  const message = messageOf(run, trace.cause(lost));
  if (trace.word(lost) === 'crashed') return strings.isLostAtCrashed(message, endsOf(trace, lost).to);
  if (trace.word(lost) === 'overflow') return strings.isLostAtFullQueue(message, endsOf(trace, lost).to);
  return trace.word(lost) === 'cut' ? strings.isLostOnCut(message) : strings.isLost(message);
}

/** Why a fault finds no target. */
export function tellMoot(run: Simulation, fault: Fault): Words {
  const why = whyStagedLineFailed(run, fault);
  if (why !== undefined) return why;
  if ('message' in fault) {
    const [from = '', to = '', number = ''] = fault.message.split(/[-.]/);
    const isMove = fault.kind === 'deliver' || fault.kind === 'lose';
    return (isMove ? strings.cannotMove : strings.neverSent)(from, to, number);
  }
  if (fault.at > run.reached) return strings.comesTooLate;
  if (fault.kind === 'restart') return strings.isNotDown(fault.process);
  if (fault.kind === 'pause') return strings.cannotPause(fault.process);
  if (fault.kind !== 'trigger') return strings.findsNoTarget;
  const state = tellObstacles(passingWorld(run, fault.at), undefined, [fault.process]);
  return joined([strings.cannotFire(fault.process, timerTitle(run, fault)), state || strings.timerIsNotSet]);
}

function timerTitle(run: Simulation, { process, timer }: Extract<Fault, { kind: 'trigger' }>): string {
  return promptNamed(promptsOf(run.protocol, process, run.scenario.processes), timer)?.title ?? timerWords(run, timer);
}

/** `“vote?” from S1 to S2`. */
function messageAt(run: Simulation, address: string): Words {
  const send = findSend(run.trace, address);
  return send === undefined ? address : messageOf(run, send);
}

/** On a sheet, the author's label names the event. */
function actionTitle(run: Simulation, fault: StrokeLine): string {
  return fault.label ? abridged(linesOfLabel(fault.label).join(' '), QUOTED_LABEL) : timerTitle(run, fault);
}
