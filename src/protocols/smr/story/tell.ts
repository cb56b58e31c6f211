/** Which place a command gets, and what the replicas make of the log. */

import { say } from '#say';
import { tellRetry } from '../../common/retries.ts';
import type { AtArrival, AtEvent, AtStep, ProcessId, Telling } from '../../toolkit.ts';
import { livingStates, narration, stateIn } from '../../toolkit.ts';
import {
  type Applied,
  type Command,
  commandText,
  type Entries,
  lastStep,
  type messages,
  nameOf,
  payloadAt,
  type steps,
  stepsIn,
} from '../algorithm/messages.ts';
import { isNew, leavesNoGap, type Replica, replica, timeOfChange } from '../algorithm/replica.ts';
import { digestOf } from '../algorithm/state-machine.ts';
import { BEHIND, shownState } from '../figures/scene.ts';
import * as strings from '../strings.ts';

/** So many entries are enough to show an order. Later ones repeat the idea. */
const FIRST_ENTRIES = 3;
/** The steps that a step is compared with. */
const RECENT = { latest: 100 };
const ARRIVAL = { chain: 1, effects: false };

export const tell = narration<typeof messages, typeof steps>({
  steps: { append: ofAppend, apply: (at) => ofHarm(at) ?? ofApplied(at) },
  arrivals: { Entries: ofGap },
  events: { lost: ofLoss, send: tellRetry, step: tellRetry },
});

function ofAppend({ who, event, detail: { index }, world, past }: AtStep<{ index: number }>): Telling | undefined {
  const entry = stateIn(replica, world(), who)?.log.get(index - 1);
  if (entry === undefined) return undefined;
  const sentence = past.steps('append').length > index ? strings.reusesIndex : strings.putsAtIndex;
  return {
    text: sentence(who, commandText(entry), index),
    assumes: [leavesNoGap],
    plain: say`${strings.appends(who, commandText(entry), index)}.`,
    title: strings.indexGiven(index),
    weight: index <= FIRST_ENTRIES ? 'turn' : 'detail',
    focus: { effects: false, also: [{ type: 'Entries', from: who, since: event.at }], key: 'Entries' },
  };
}

function ofGap({ who, decided }: AtArrival<Entries>): Telling | undefined {
  const decision = decided(leavesNoGap);
  if (decision?.result !== false) return undefined;
  const text = strings.ignoresEntry(who, decision.facts.index, decision.facts.length + 1);
  return { text, title: strings.titleGap, rule: leavesNoGap, focus: ARRIVAL };
}

function ofLoss({ event, world, past }: AtEvent<'lost'>): Telling | undefined {
  const command = event.cause === undefined ? undefined : payloadAt('Order', past, event.cause);
  const [sequencer] = command ? world().processes : [];
  if (command && sequencer && event.reason === 'cut') {
    const text = strings.cannotForward(past.lanes[past.from(event.id)] ?? '', commandText(command), sequencer.id);
    return { text, title: strings.titleCannotForward, weight: 'key' };
  }
  if (sequencer?.status !== 'crashed') return undefined;
  return { text: strings.sequencerIsDown(sequencer.id), title: strings.noSequencer, weight: 'harm' };
}

/** Compares the step with what was applied before it. */
function ofHarm(at: AtStep<Applied>): Telling | undefined {
  const { who, detail, past, departed } = at;
  const { index, command, what, log, state } = detail;
  const despite = detail.effective ? [leavesNoGap, isNew] : [leavesNoGap];
  const harm = {
    title: strings.replicasDiffer,
    weight: 'harm',
    focus: ARRIVAL,
    despite,
  } as const;
  const first = stepsIn('apply', past, RECENT).find((one) => one.detail.index === index);
  if (first !== undefined && first.detail.command !== command) {
    if (who === past.lanes[0]) return { ...harm, text: strings.reusesIndex(who, what, index) };
    // Two requests can read the same.
    const [ours, theirs] = first.detail.what === what ? [command, first.detail.command] : [what, first.detail.what];
    const missing = { type: 'Entries', where: ({ after }: Entries) => after === index - 1 };
    const text = strings.appliesAnother(who, ours, index, first.process, theirs);
    return { ...harm, text, focus: { ...ARRIVAL, missing } };
  }
  if (first?.detail.log === log && first.detail.state !== state)
    return detail.replayed
      ? {
          ...harm,
          text: strings.replaysWithClock(who),
          plain: strings.readsOwnClock(who),
          rule: timeOfChange,
          covers: restartOf(who),
        }
      : { ...harm, text: strings.readsOwnClock(who), despite: [timeOfChange], rule: timeOfChange };
  if (!departed(isNew, who) || !isRepeat(at)) return undefined;
  return { ...harm, text: strings.appliesAgain(who, what, index), title: strings.appliedTwice, focus: retryFocus(at) };
}

function ofApplied(at: AtStep<Applied>): Telling | undefined {
  const { who, detail, decided, departed } = at;
  if (detail.replayed) {
    if (departed(timeOfChange, who)) return undefined;
    const text = strings.replays(who, detail.index);
    return { text, despite: [isNew], title: strings.replay, weight: 'key', focus: ARRIVAL, covers: restartOf(who) };
  }
  if (detail.effective) return ofLag(at) ?? ofCatchUp(at) ?? ofLevel(at);
  if (departed(isNew, who)?.result === false)
    return {
      text: strings.skips(who, detail.what, detail.index),
      title: strings.titleSkips(who),
      weight: 'key',
      despite: [isNew],
    };
  return {
    text: (isRepeat(at) ? strings.changesNothing : strings.isOutdated)(who, detail.what, detail.index),
    despite: [isNew],
    title: strings.retrySkipped,
    weight: 'key',
    // A later entry of the same message may be new.
    rule: decided(isNew)?.result ? undefined : isNew,
    focus: retryFocus(at),
  };
}

function restartOf(process: ProcessId): Telling['covers'] {
  return (fault) => fault.kind === 'crash' && fault.process === process;
}

/** The way of the repeated request, and the reply to the first one. */
function retryFocus({ event, detail }: AtStep<Applied>): Telling['focus'] {
  const where = ({ request }: Command, _: string, client: string) => nameOf({ client, request }) === detail.command;
  return { chain: 2, effects: false, also: [{ type: 'Reply', until: event.at - 1, where }] };
}

function isRepeat({ who, detail: { command, index }, past }: AtStep<Applied>): boolean {
  return stepsIn('apply', past, { process: who, ...RECENT }).some(
    ({ detail }) => detail.effective && detail.command === command && detail.index < index,
  );
}

/** The last entry of an answer to a catch-up request. The answer must not merely overtake entries on their way. */
function ofCatchUp({ who, event, detail: { index }, past, scenario }: AtStep<Applied>): Telling | undefined {
  const arrival = past.cause(event.id);
  const message = payloadAt('Entries', past, arrival);
  if (message === undefined || index !== message.after + message.entries.length) return undefined;
  if (past.word(past.cause(past.cause(arrival))) !== 'Fetch') return undefined;
  const appended = lastStep('append', past, ({ detail }) => detail.index === message.after + 1);
  if (appended === undefined || event.at - appended.at <= scenario.network.delay[1]) return undefined;
  const text = strings.fetchesMissed(who, index);
  return {
    text,
    title: strings.titleCatchesUp(who),
    assumes: [leavesNoGap],
    despite: [isNew, timeOfChange],
    focus: { chain: 2, effects: false },
  };
}

function ofLag({ who, detail, world, past }: AtStep<Applied>): Telling | undefined {
  const late = livingStates(replica, world()).find(({ applied }) => applied === detail.index - BEHIND);
  if (late === undefined || who !== late.sequencer) return undefined;
  const then = lastStep('apply', past, (one) => one.process === who && one.detail.index === late.applied);
  if (then !== undefined && then.detail.state !== digestOf(late.state)) return undefined;
  return {
    text: strings.fallsBehind(late.id, BEHIND),
    title: strings.titleBehind(late.id),
    weight: 'key',
    focus: { chain: 0, effects: false },
  };
}

/** Told once all running replicas have the same log and state. */
function ofLevel({ detail, world, scenario }: AtStep<Applied>): Telling | undefined {
  const replicas = livingStates(replica, world());
  const [first, second] = replicas;
  const hasSameState = ({ state }: Replica) => digestOf(state) === detail.state;
  if (!first || !second || replicas.some(({ logDigest }) => logDigest !== detail.log)) return undefined;
  if (!replicas.every(hasSameState)) return undefined;
  const settled = shownState(first) || strings.emptyState;
  const where = (command: Command) => nameOf(command) === detail.command;
  const also = ['Request', 'Order'].map((type) => ({ type, where }));
  return {
    text: strings.allAgree(say`<settled>${settled}</settled>`),
    despite: [isNew, timeOfChange],
    title: strings.replicasAgree,
    weight: detail.index < FIRST_ENTRIES ? 'detail' : scenario.faults.length === 0 ? 'key' : 'turn',
    focus: { ...ARRIVAL, also, counted: { type: 'Entries', to: replicas.map(({ id }) => id) } },
  };
}
