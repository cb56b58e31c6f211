/** Each replica shows the objects that the workload uses, the updates that it has seen, and its hold-back queue. */
import type {
  Card,
  Cell,
  ClientOperation,
  EventId,
  Group,
  Row,
  RunSoFar,
  Scenario,
  Scene,
  World,
} from '../../toolkit.ts';
import { abridged, cardsOf, clientCard, listOf, stateIn, stateOf } from '../../toolkit.ts';
import { areConcurrent, type Data, type Update } from '../algorithm/data.ts';
import { payloadAt, requestText } from '../algorithm/messages.ts';
import { hasApplied, isSame, type Replica, replica, updatesKey } from '../algorithm/replica.ts';
import { counterValue, mergedCounts } from '../algorithm/types/counter.ts';
import { combine, covers, LETTERS, type Letter, tagText, unseenIn, type Vector } from '../algorithm/types/ids.ts';
import type { Member } from '../algorithm/types/or-set.ts';
import { textValue } from '../algorithm/types/text.ts';
import { changeOf, changeText } from '../algorithm/words.ts';
import { haveSameState } from '../claims/claims.ts';
import { lastMerge, type Merge, recentUpdates } from '../story/updates.ts';

/** The most registers that a card shows. */
const MAX_KEYS = 3;
const MAX_ROWS = 8;
const LONGEST_TEXT = 24;

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  const { processes, clients, workload } = scenario;
  const recent = recentUpdates(trace);
  const isCounter = workload.some(({ op }) => String(op) === 'increment');
  return {
    layout: { rows: [clients, processes].filter(isFilled) },
    groups: recent.length === 0 ? [] : agreement(world, scenario),
    cards: cardsOf(world, (process) => {
      const state = stateOf(replica, process.snapshot);
      if (state !== undefined) {
        const merge = lastMerge(process);
        const merged =
          merge === undefined ? [] : [...(isCounter ? [mergeRow(state, merge)] : []), ...formerSetRows(merge)];
        return replicaCard(state, workload, recent, merged);
      }
      return clientCard(process, trace, (operation) => [
        { label: 'request', value: operation && outcomeText(operation) },
      ]);
    }),
  };
}

/** Where the cards show tags, the messages have them too. */
export function sceneCaption(send: EventId, { trace }: RunSoFar): string | undefined {
  const [only, other] = payloadAt('Operations', trace, send)?.updates ?? [];
  return only && !other && 'element' in only ? `${changeText(only)} (${tagText(only)})` : undefined;
}

function outcomeText(operation: ClientOperation): string {
  const { op, key, answer } = operation;
  const text =
    op === 'read' && answer !== undefined ? `read ${key}: ${answer.result ?? 'nothing'}` : requestText(operation);
  return abridged(text, LONGEST_TEXT);
}

function isFilled(list: readonly unknown[]): boolean {
  return list.length > 0;
}

/** A frame around all replicas, once they have applied the same updates. */
function agreement(world: World, { processes }: Scenario): readonly Group[] {
  const states = processes.flatMap((id) => stateIn(replica, world, id) ?? []);
  if (new Set(states.map(updatesKey)).size > 1) return [];
  return states.every((state) => haveSameState(state, states[0]))
    ? [{ of: processes, label: 'same updates, same state', tone: 'leading' }]
    : [{ of: processes, label: 'same updates, different states', tone: 'fault' }];
}

function replicaCard(
  state: Replica,
  workload: Scenario['workload'],
  recent: readonly Update[],
  merged: readonly Row[],
): Card {
  const { data, queue } = state;
  const objects = [...objectRows(data, workload), ...removedRows(state, recent), ...merged];
  const waiting = queue.map(
    (update): Cell => ({
      text: changeText(update),
      color: colorOf(update.origin),
      style: 'dashed',
    }),
  );
  const needsTags = workload.some(({ args }) => args?.element !== undefined);
  const delivery: Row[] = [
    ...(needsTags ? [{ label: 'seen', cells: seenCells(state) }] : []),
    ...(isFilled(waiting) ? [{ label: 'held back', cells: waiting }] : []),
  ];
  const rows = [...objects.slice(0, MAX_ROWS - delivery.length), ...delivery];
  return { role: '', tone: 'following', rows, ...consequence(state, recent) };
}

/** The tags of the updates that the replica has applied. */
function seenCells(state: Replica): readonly Cell[] {
  const ranges = vectorCells(state.data.seen, (origin, number) =>
    number === 0 ? '' : number === 1 ? `${origin}1` : `${origin}1–${origin}${number}`,
  );
  return [
    ...ranges.filter(({ text }) => text !== ''),
    ...state.early.map((tag) => ({ text: tagText(tag), color: 'fault' })),
  ];
}

/** How the last merge computed each entry of the increments. */
function mergeRow({ setup, data }: Replica, merge: Merge): Row {
  const cells = vectorCells(merge.own.counter.increment, (origin, own) => {
    const arrived = merge.arrived.counter.increment[origin] ?? 0;
    const result = data.counter.increment[origin];
    if (!(mergedCounts.definition.id in setup.rules)) return `max(${own},${arrived})`;
    return result === own + arrived ? `${own}+${arrived}` : `${own},${arrived}→${result}`;
  });
  return { label: 'merge', cells };
}

/** The replica's own set before it was merged with a concurrent one. */
function formerSetRows({ own, arrived }: Merge): readonly Row[] {
  const isConcurrent = isFilled(unseenIn(own.seen, arrived.seen)) && isFilled(unseenIn(arrived.seen, own.seen));
  return isConcurrent && isFilled([...own.set, ...arrived.set])
    ? [{ label: 'before', cells: own.set.map(memberCell) }]
    : [];
}

function memberCell(member: Member): Cell {
  return { text: member.element, subscript: tagText(member), color: colorOf(member.origin) };
}

/** The tags that recent removes have taken away. A replica stores no such list: it knows them as seen, but absent. */
function removedRows(state: Replica, recent: readonly Update[]): readonly Row[] {
  const known = recent.filter((update) => hasApplied(state, update));
  const cells = known.flatMap((add): Cell[] => {
    if (add.op !== 'add' || state.data.set.some((member) => isSame(member, add))) return [];
    const isRemoved = known.some((one) => one.op === 'remove' && one.element === add.element && covers(one.needs, add));
    return isRemoved ? [{ ...memberCell(add), style: 'struck' }] : [];
  });
  return isFilled(cells) ? [{ label: 'removed', cells }] : [];
}

function objectRows({ counter, registers, set, text }: Data, workload: Scenario['workload']): readonly Row[] {
  const uses = (...ops: string[]) => workload.some(({ op }) => ops.includes(op));
  const keys = [...new Set(workload.map(({ key }) => key))].filter((key) => key !== '').slice(0, MAX_KEYS);
  const entries = (vector: Vector) => vectorCells(vector, (origin, number) => `${origin.toUpperCase()}: ${number}`);
  const isContested = (label: string) =>
    new Set(workload.filter(({ op, key }) => op === 'write' && key === label).map(({ client }) => client)).size > 1;
  const rows: Row[] = keys.map((label) => ({
    label,
    cells: registers
      .filter(({ key }) => key === label)
      .flatMap(({ value, time, origin }) => [
        { text: value, color: colorOf(origin) },
        ...(isContested(label) ? [{ text: `time ${time}` }] : []),
      ]),
  }));
  if (uses('increment', 'decrement') || workload.length === 0)
    rows.push(
      { label: 'counter', value: counterValue(counter) },
      { label: 'increments', cells: entries(counter.increment) },
    );
  if (uses('decrement')) rows.push({ label: 'decrements', cells: entries(counter.decrement) });
  if (uses('add', 'remove')) rows.push({ label: 'set', cells: set.map(memberCell) });
  if (uses('insert', 'delete')) {
    const cells = text.map(
      ({ char, time, origin, deleted }): Cell => ({
        text: char === ' ' ? '␣' : char,
        subscript: time,
        color: colorOf(origin),
        style: deleted ? 'struck' : undefined,
      }),
    );
    rows.push(
      { label: 'text', value: text.length === 0 ? null : `"${abridged(textValue(text), LONGEST_TEXT)}"` },
      { label: 'stored', cells },
    );
  }
  return rows;
}

function vectorCells(vector: Vector, textOf: (origin: Letter, number: number) => string): readonly Cell[] {
  return Object.entries(vector).map(([origin, number]) => ({ text: textOf(origin, number), color: colorOf(origin) }));
}

/** Everything has the colour of the replica that it came from. */
function colorOf(origin: Letter): number {
  return LETTERS.indexOf(origin) + 1;
}

function consequence(state: Replica, recent: readonly Update[]): Card {
  const { data, queue, early } = state;
  const first = early[0] ?? queue[0];
  if (first !== undefined) {
    const missing = listOf(unseenIn(first.needs, data.seen).map((tag) => changeOf(tag, recent)));
    if (isFilled(early)) return { tone: 'fault', note: `${changeText(first)} before ${missing}` };
    return { tone: 'seeking', note: missing === '' ? undefined : `waits for ${missing}` };
  }
  const counts = combine(data.counter.increment, data.counter.decrement, (a, b) => a + b);
  if (isFilled(unseenIn(counts, data.seen))) return { tone: 'fault', note: 'counted twice' };
  const known = recent.filter((update) => hasApplied(state, update));
  const remove = known.findLast(({ op }) => op === 'remove');
  if (remove?.op === 'remove') {
    const members = data.set.filter(({ element }) => element === remove.element);
    if (members.some((member) => covers(remove.needs, member)))
      return { tone: 'fault', note: `${remove.element}: removed, but back` };
    if (members.length === 0) return { note: `${remove.element} removed` };
    if (known.some((add) => add.op === 'add' && add.element === remove.element && areConcurrent(add, remove)))
      return { note: 'the unseen add wins' };
  }
  const winner = known.findLast((one) =>
    data.registers.some(({ time, origin }) => time === one.time && origin === one.origin),
  );
  const loser = known.findLast(
    (one) => one.op === 'write' && winner?.op === 'write' && one.key === winner.key && areConcurrent(one, winner),
  );
  return loser === undefined ? {} : { note: `${changeText(loser)} is discarded: time ${loser.time}` };
}
