/** The sentence of the moment: what a replica does with an update or a state, and what follows. */

import { listOf } from '../../../core/base/words.ts';
import {
  type MessageQuery,
  type ProcessId,
  type Scenario,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../../core/sim/define.ts';
import { areConcurrent, type Data, merge as mergeData, type Update } from '../algorithm/data.ts';
import { payloadAt, requestText, stepOf, stepsIn } from '../algorithm/messages.ts';
import { hasApplied, isByState, type Replica, replica } from '../algorithm/replica.ts';
import { counterValue } from '../algorithm/types/counter.ts';
import { covers, type Tag, tagText, unseenIn } from '../algorithm/types/ids.ts';
import { changeOf, changeText, contentOf } from '../algorithm/words.ts';
import { lastMerge, type Merge } from './last-merge.ts';
import { tellClient } from './work.ts';

/** Only so many of the latest updates are searched, and so many of their requests are drawn. */
const LOOKED_AT = 16;
const MAX_DRAWN = 3;

export function tell(event: TraceEvent, world: () => World, _: Scenario, past: Trace): Telling | undefined {
  if (event.kind === 'send' && payloadAt('Reply', past, event.id)?.ok === false) return ofRefusal(event, past);
  const step = stepOf(event);
  const state = step && stateIn(replica, world(), step.process);
  if (step === undefined || state === undefined) return tellClient(event, world, past) ?? ofRead(event, past);
  const who = step.process;
  switch (step.name) {
    case 'update': {
      const { update } = step.detail;
      const now = `applies the update (${changeText(update)}) at once`;
      const isCount = update.op === 'increment' || update.op === 'decrement';
      return {
        text: `${who} ${now} and has ${contentOf(state.data)}. Then it sends ${isByState(state) ? 'its whole state' : 'only the operation'}.`,
        title: isCount ? `${who} counts ${counterValue(state.data.counter)}` : `${who}: ${changeText(update)}`,
        phrases: { now },
        focus: { chain: 1 },
      };
    }
    case 'hold':
      return ofEarly(who, step.detail.update, step.detail.missing, true, past);
    case 'apply':
      return ofApplied(who, step.detail.update, state, past);
    case 'merge':
      if (step.detail.changed) return ofMerge(who, step.detail, state, past);
      if (!past.streams && past.copy(past.cause(event.id)) > 1)
        return {
          text: `${who} merges a duplicate of the state of ${step.detail.from}. The second merge changes nothing: it has ${step.detail.content}.`,
          title: 'Merged twice',
          weight: 'key',
          focus: { chain: 1 },
        };
      return {
        text: `${who} merges the state of ${step.detail.from}. It knew all of it, so nothing changes.`,
        title: 'Nothing new',
        focus: { chain: 1 },
      };
  }
}

function ofRead({ kind, id, process }: TraceEvent, past: Trace): Telling | undefined {
  const value = kind === 'receive' ? payloadAt('Reply', past, id)?.value : undefined;
  if (value === undefined) return undefined;
  const key = payloadAt('Request', past, past.cause(past.cause(id)))?.operation.key;
  return {
    text: `${process} reads ${key} and gets ${value === null ? 'nothing' : `“${value}”`}. A replica answers from the updates that it has applied.`,
    title: `${process} reads ${key}`,
    weight: 'detail',
  };
}

function ofRefusal({ id, process }: TraceEvent, past: Trace): Telling | undefined {
  const operation = payloadAt('Request', past, past.cause(id))?.operation;
  if (operation === undefined) return undefined;
  const why = operation.args?.text === undefined ? 'it found no such item' : 'the text is full';
  return {
    text: `${process} turns down “${requestText(operation)}”: ${why}.`,
    title: `${process} refuses`,
    focus: { chain: 1 },
  };
}

function ofEarly(who: ProcessId, update: Update, missing: readonly Tag[], isHeld: boolean, past: Trace): Telling {
  const recent = recentUpdates(past);
  const tags = missing.map(tagText);
  const fault = listOf(missing.map((tag) => `“${changeOf(tag, recent)}”`));
  const now = isHeld ? `holds ${quoted(update)} back` : `applies ${quoted(update)} too early`;
  const where = ({ updates }: { readonly updates: readonly Update[] }): boolean =>
    updates.some((one) => tags.includes(tagText(one)));
  return {
    text: `${who} ${now}: it depends on ${fault}, which must be applied first.${!isHeld && update.op === 'remove' ? ' A remove cannot take away an add that comes later.' : ''}`,
    title: isHeld ? `${who} holds ${tagText(update)} back` : 'Applied too early',
    weight: isHeld ? 'key' : 'harm',
    phrases: { now, fault },
    focus: {
      chain: 2,
      missing: { type: 'Operations', where },
      also: [...requestsOf(past, (one) => tags.includes(tagText(one))), { type: 'Operations', where }],
    },
  };
}

function ofApplied(who: ProcessId, update: Update, state: Replica, past: Trace): Telling {
  const { data } = state;
  const missing = unseenIn(update.needs, data.seen);
  if (missing.length > 0) return ofEarly(who, update, missing, false, past);
  const overtaken = ofOvertakenAdd(who, update, state, past);
  if (overtaken !== undefined) return overtaken;
  const isConcurrent = (one: Update): boolean => hasApplied(state, one) && areConcurrent(one, update);
  const others = requestsOf(past, isConcurrent);
  const left =
    update.op === 'insert'
      ? data.text.find(({ origin, time }) => origin === update.after?.origin && time === update.after.time)
      : undefined;
  const place = left?.deleted ? ` after the deleted "${left.char}", which stays as a tombstone` : '';
  const settled = `now has ${contentOf(data)}`;
  const first = stepsIn('apply', past, { process: who, latest: 2 })
    .slice(0, -1)
    .find(({ at }) => at === past.at(past.length - 1));
  const before = first === undefined ? '' : `${quoted(first.detail.update)}, and then `;
  return {
    text: `${who} applies ${before}${quoted(update)}${place}. It ${settled}.`,
    title: `${who} applies ${tagText(update)}`,
    weight: others.length > 0 ? 'key' : 'turn',
    phrases: { now: quoted(update), settled },
    focus: others.length > 0 ? { chain: 2, also: others } : { chain: 1 },
  };
}

function ofOvertakenAdd(who: ProcessId, add: Update, state: Replica, past: Trace): Telling | undefined {
  if (add.op !== 'add' || !state.data.set.some((member) => tagText(member) === tagText(add))) return undefined;
  const remove = recentUpdates(past).find(
    (one) => one.op === 'remove' && one.element === add.element && covers(one.needs, add) && hasApplied(state, one),
  );
  if (remove === undefined) return undefined;
  const where = ({ updates }: { readonly updates: readonly Update[] }): boolean =>
    updates.some((one) => tagText(one) === tagText(remove));
  const fault = `${who} holds the removed item ${add.element}`;
  return {
    text: `${quoted(remove)} overtook ${quoted(add)} and was applied first. Now the add arrives, so ${fault}.`,
    title: 'The add comes last',
    weight: 'harm',
    phrases: { now: 'the add arrives', fault },
    focus: { chain: 2, also: [...requestsOf(past, (one) => one === remove), { type: 'Operations', to: who, where }] },
  };
}

function ofMerge(
  who: ProcessId,
  { from, content }: { readonly from: ProcessId; readonly content: string },
  latest: Replica,
  past: Trace,
): Telling {
  const merge = lastMerge(who, latest, past);
  // After a pause, more messages may have changed the replica in the same instant.
  const state = merge ? { ...latest, data: mergeData(merge.own, merge.arrived, latest.setup.flaws) } : latest;
  const settled = `now has ${content}`;
  const plain = {
    text: `${who} merges the state of ${from} and ${settled}.`,
    title: `${who} merges`,
    phrases: { settled },
  };
  if (
    merge === undefined ||
    contentOf(state.data) !== content ||
    unseenIn(merge.own.seen, merge.arrived.seen).length === 0
  )
    return { ...plain, title: `${who} catches up`, focus: { chain: 1 } };
  const counted = ofCounters(who, merge, state);
  const matters = (one: Update): boolean =>
    counted ? hasApplied(state, one) : covers(merge.own.seen, one) !== covers(merge.arrived.seen, one);
  const rule =
    ofRegisters(who, merge, state.data) ??
    ofSets(who, merge, state.data) ??
    ofAddWins(who, recentUpdates(past).filter(matters), state.data) ??
    counted;
  // An earlier state explains the counts that both had already.
  const where = ({ seen }: Data): boolean =>
    [merge.own, merge.arrived].every((one) => unseenIn(seen, one.seen).length === 0);
  const sent = counted ? [{ type: 'State', from: [who, from], to: [who, from], where }] : [];
  return { ...plain, weight: 'key', ...rule, focus: { chain: 1, also: [...requestsOf(past, matters), ...sent] } };
}

function ofCounters(who: ProcessId, { own, arrived }: Merge, { data, setup }: Replica): Telling | undefined {
  const [mine, theirs, result] = [own, arrived, data].map(
    ({ counter }) => `[${Object.values(counter.increment).join(', ')}]`,
  );
  if (mine === result) return undefined;
  const value = `The total is ${counterValue(data.counter)}`;
  if (setup.flaws.includes('merge-by-sum')) {
    const text = `${who} adds ${theirs} to its own ${mine} and gets ${result}.`;
    const overlaps = Object.entries(own.counter.increment).some(
      ([origin, number]) => number > 0 && arrived.counter.increment[origin],
    );
    const fault = 'Increments that both states include count twice';
    return overlaps
      ? { text: `${text} ${fault}.`, title: `${who} counts twice`, weight: 'harm', phrases: { fault } }
      : { text: `${text} ${value}.`, phrases: {} };
  }
  return {
    text: `${who} had ${mine} and receives ${theirs}. It keeps the larger count for each replica: ${result}. ${value}.`,
    title: `${who} merges to ${counterValue(data.counter)}`,
    phrases: { now: `receives ${theirs}`, settled: value },
  };
}

function ofRegisters(who: ProcessId, { own, arrived }: Merge, data: Data): Telling | undefined {
  for (const winner of data.registers) {
    const loser = [...own.registers, ...arrived.registers].find(
      ({ key, value }) => key === winner.key && value !== winner.value,
    );
    if (loser === undefined) continue;
    const settled = `keeps ${winner.key}=${winner.value}`;
    const fault = `discards ${loser.key}=${loser.value}`;
    const why =
      winner.time > loser.time
        ? `its Lamport time is higher (${winner.time} > ${loser.time})`
        : 'the later replica wins a tie';
    return { text: `${who} merges and ${settled}, because ${why}. It ${fault}.`, phrases: { settled, fault } };
  }
  return undefined;
}

function ofSets(who: ProcessId, { own, arrived }: Merge, data: Data): Telling | undefined {
  const holds = ({ set }: Data, tag: Tag): boolean => set.some((one) => tagText(one) === tagText(tag));
  const removed = [...own.set, ...arrived.set].find((member) =>
    [own, arrived].some(
      ({ seen, set }) => covers(seen, member) && set.every(({ element }) => element !== member.element),
    ),
  );
  if (removed === undefined) return undefined;
  const { element } = removed;
  if (holds(data, removed)) {
    const fate = holds(own, removed) ? 'stays' : 'is back';
    const fault = `the removed item ${element} ${fate}`;
    const text = `${who} takes the union of both sets, so ${fault}. A union cannot tell "removed" from "not added yet".`;
    return { text, title: `A removed item ${fate}`, weight: 'harm', phrases: { fault } };
  }
  if (data.set.some((one) => one.element === element)) return undefined;
  const settled = 'it stays removed';
  const text = `${who} merges to ${contentOf(data)}. One replica had seen the add of ${element} (tag ${tagText(removed)}) and removed it, so ${settled}.`;
  return { text, phrases: { settled } };
}

/** `updates`: those that the merge brings together. */
function ofAddWins(who: ProcessId, updates: readonly Update[], { set }: Data): Telling | undefined {
  const add = updates.find(
    (one) =>
      one.op === 'add' &&
      set.some((member) => tagText(member) === tagText(one)) &&
      updates.some((other) => other.op === 'remove' && other.element === one.element && areConcurrent(one, other)),
  );
  if (add?.op !== 'add') return undefined;
  const settled = 'the add wins';
  const text = `${who} merges and keeps ${add.element}. Each add has its own tag. The remove had not seen the new tag ${tagText(add)}, so ${settled}.`;
  return { text, title: 'The add wins', phrases: { settled } };
}

function recentUpdates(past: Trace): readonly Update[] {
  return stepsIn('update', past, { latest: LOOKED_AT }).map(({ detail }) => detail.update);
}

/** The clients' requests for the latest updates that match. */
function requestsOf(past: Trace, matches: (update: Update) => boolean): readonly MessageQuery[] {
  return stepsIn('update', past, { latest: LOOKED_AT })
    .filter(({ detail }) => matches(detail.update))
    .slice(-MAX_DRAWN)
    .map(({ id }) => {
      const arrival = past.cause(id);
      const where = ({ request }: { readonly request: number }): boolean =>
        request === payloadAt('Request', past, arrival)?.request;
      return { type: 'Request', from: past.lanes[past.from(arrival)], where };
    });
}

function quoted(update: Update): string {
  const text = changeText(update);
  return text.includes('"') ? text : `“${text}”`;
}
