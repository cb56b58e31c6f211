/** The logs of the replicas under each other, and the state that each has computed from its log. */

import type { Card, Cell, ProcessState, RunSoFar, Scene, Span, Trace, World } from '../../toolkit.ts';
import { cardsOf, clientCard, firstInMiddle, operationText, stateOf, statesIn, timeText } from '../../toolkit.ts';
import { type Applied, commandText, type Entry, nameOf, stepsIn } from '../algorithm/messages.ts';
import { mayReadClock, type Replica, replica } from '../algorithm/replica.ts';
import * as strings from '../strings.ts';

/** Entries that a row holds: the last ones of the sequencer's log. */
const ENTRIES = 60;
/** Where states can differ in their times, the states need the room. */
const ENTRIES_BESIDE_TIMES = 3;
/** Fewer missing entries are usually just under way. */
export const BEHIND = 4;
/** Keys of a state, and characters of each value where there are several: appends change its end. */
const [KEYS, CHARACTERS] = [2, 6];

export function scene(world: World, { trace, scenario }: RunSoFar): Scene {
  const [sequencer] = statesIn(replica, world);
  const cards = cardsOf(world, (process) => {
    const state = stateOf(replica, process.snapshot);
    return state && sequencer ? replicaCard(state, process, sequencer, trace) : senderCard(process, trace);
  });
  const agreeing = world.processes.filter(({ id, status, snapshot }) => {
    const applied = stateOf(replica, snapshot)?.applied;
    return status !== 'crashed' && applied && applied === sequencer?.applied && cards[id]?.tone !== 'fault';
  });
  const of = agreeing.length > 1 ? agreeing.map(({ id }) => id) : [];
  const logs = {
    of: firstInMiddle(scenario.processes),
    left: firstInMiddle(scenario.processes).flatMap((id) => scenario.clients[scenario.processes.indexOf(id)] ?? []),
    ruler: strings.logIndex,
    first: sequencer ? hiddenEntries(sequencer) + 1 : 1,
    after: { Entries: 'after' },
  };
  return { logs, cards, groups: [{ of, label: strings.sameState, tone: 'leading' }] };
}

function hiddenEntries(sequencer: Replica): number {
  return Math.max(0, sequencer.log.length - (mayReadClock(sequencer) ? ENTRIES_BESIDE_TIMES : ENTRIES));
}

/** Blue, green and rust have other meanings. */
function colorOf(client: string, { lanes }: Trace): string | undefined {
  return ['purple', 'teal', 'pink'][lanes.indexOf(client) % 3];
}

function senderCard(process: ProcessState, trace: Trace): Card {
  const card = clientCard(process, trace, (last) => {
    if (last === undefined) return [{ label: strings.lastSent, value: null }];
    const result =
      last.op === 'read' && last.answer?.result != null ? [strings.resultIs(String(last.answer.result))] : [];
    return [
      { label: strings.lastSent, cells: [{ text: operationText(last), color: colorOf(process.id, trace) }, ...result] },
    ];
  });
  return card.tone === 'fault' ? card : { ...card, role: '', idle: trace.tickCount(process.lane) === 0 };
}

function replicaCard(state: Replica, { id, status }: ProcessState, sequencer: Replica, trace: Trace): Card {
  const first = hiddenEntries(sequencer);
  const applied = stepsIn('apply', trace, { process: id, latest: ENTRIES }).map(({ detail }) => detail);
  const duplicates = new Set(applied.flatMap(({ index, effective }) => (effective ? [] : [index])));
  const entries = state.log.slice(Math.min(first, state.log.length), state.log.length);
  const cells = entries.map(
    (entry, place): Cell => ({
      text: commandText(entry),
      color: colorOf(entry.client, trace),
      style: duplicates.has(first + place + 1) ? 'struck' : undefined,
    }),
  );
  const isDown = status === 'crashed';
  const missing = sequencer.log.length - state.applied;
  const isBehind = !isDown && missing >= BEHIND;
  const isReordered = entries.some(
    (entry, place) => nameOf(entry) !== nameOf(sequencer.log.get(first + place) ?? entry),
  );
  const note = isDown ? undefined : isReordered ? strings.anotherOrder : noteOf(state, applied.at(-1), trace);
  const last = applied.at(-1);
  const isRepeat = applied.some(({ command, index }) => command === last?.command && index < last.index);
  const span =
    spanOf(last, isRepeat, entries.length, isBehind ? missing : 0) ??
    (last?.effective && mayReadClock(state) ? ownTimeSpan(state, entries) : undefined);
  return {
    role: id === sequencer.id ? strings.sequencer : '',
    tone: note !== undefined || (isRepeat && last?.effective) ? 'fault' : isBehind ? 'seeking' : undefined,
    rows: [
      { label: strings.log, cells, span: isDown ? undefined : span, stable: true },
      { label: strings.state, value: isDown ? '' : shownState(state, mayReadClock(state)) },
    ],
    note: note ?? (isBehind && entries.length === 0 ? strings.behind(missing) : undefined),
  };
}

/** Marks the last entry with its time, and with the time that its change is stored with. */
function ownTimeSpan({ state }: Replica, entries: readonly Entry[]): Span | undefined {
  const last = entries.at(-1);
  const stored = last?.op === 'read' ? undefined : state.items.get(last?.key ?? '')?.changed;
  if (last === undefined || stored === undefined) return undefined;
  return {
    from: entries.length - 1,
    to: entries.length,
    label: strings.otherTime(timeText(last.time), timeText(stored)),
  };
}

function spanOf(last: Applied | undefined, isRepeat: boolean, length: number, missing: number): Span | undefined {
  if (last?.replayed) return { from: 0, to: length, label: strings.replayed };
  if (missing > 0) return { from: length, to: length + missing, label: strings.behind(missing) };
  const label = last?.effective ? strings.appliedTwice : strings.retrySkipped;
  return isRepeat ? { from: length - 1, to: length, label } : undefined;
}

export function shownState({ state }: Replica, showsTime = false): string {
  const items = state.items.entries();
  const most = items.length > 1 || showsTime ? CHARACTERS : 2 * CHARACTERS;
  const texts = items.slice(0, KEYS).map(([key, { text, changed }]) => {
    const value = `${key}=${text.length > most ? `…${text.slice(1 - most)}` : text}`;
    return showsTime ? strings.valueAt(value, timeText(changed)) : value;
  });
  return [...texts, ...(items.length > KEYS ? ['…'] : [])].join(', ');
}

/** Compares with the first state that anybody had after the same log, also this replica before a crash. */
function noteOf({ id, log }: Replica, last: Applied | undefined, trace: Trace): string | undefined {
  const first = stepsIn('apply', trace, { latest: 4 * ENTRIES }).find(({ detail }) => detail.log === last?.log);
  if (first === undefined || first.detail.state === last?.state) return undefined;
  // The sequencer applies an entry at the time that it writes into it.
  const entry = first.process === id ? log.get(first.detail.index - 1) : undefined;
  return entry ? strings.beforeCrash(timeText(entry.time)) : strings.anotherState;
}
