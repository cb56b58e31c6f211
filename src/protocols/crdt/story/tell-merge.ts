/** The sentence for a merge: which rule has joined the two states, and with what result. */

import { say } from '#say';
import { type AtStep, clockText, type EventId, stateOf, type Telling } from '../../toolkit.ts';
import { areConcurrent, type Data, emptyData, type Update } from '../algorithm/data.ts';
import { type Merged, stepsIn } from '../algorithm/messages.ts';
import { isSame, replica } from '../algorithm/replica.ts';
import { counterValue, mergedCounts } from '../algorithm/types/counter.ts';
import { covers, tagText, unseenIn } from '../algorithm/types/ids.ts';
import { comparesTags, itemStays, type Member } from '../algorithm/types/or-set.ts';
import { laterWins } from '../algorithm/types/registers.ts';
import { contentOf } from '../algorithm/words.ts';
import { lastMerge, type Merge, recentUpdates, requestsOf } from './updates.ts';

/** `data` is the result. */
type AtMerge = AtStep<Merged> & Merge & { readonly data: Data };

export function ofMerge(at: AtStep<Merged>): Telling {
  const { who, past } = at;
  const { from, changed, content } = at.detail;
  // Without any count, the step's own words would speak of an empty set.
  if (content === contentOf(emptyData([])) && at.decided(mergedCounts))
    return {
      text: say`${who} merges the state of ${from} and has the count 0.`,
      title: `${who} merges to 0`,
      despite: [mergedCounts],
      focus: { chain: 1 },
    };
  if (!changed) return ofNoChange(at);
  const plain = { text: say`${who} merges the state of ${from} and <settled>now has ${content}</settled>.` };
  const process = at.world().processes.find(({ id }) => id === who);
  const merge = process && lastMerge(process);
  const data = process && stateOf(replica, process.snapshot)?.data;
  // After a pause, more messages may have changed the replica in the same instant.
  const isLast = merge && data && contentOf(data) === content;
  if (!isLast || unseenIn(merge.own.seen, merge.arrived.seen).length === 0) {
    const gone = isLast && merge.own.set.find(({ element }) => data.set.every((one) => one.element !== element));
    const why = gone ? say`The merge with the state of ${from} removes it.` : undefined;
    return { ...plain, why, title: gone ? `${who} drops ${gone.element}` : `${who} catches up`, focus: { chain: 1 } };
  }
  const both = { ...at, ...merge, data };
  const isNews = (one: Update): boolean => covers(merge.own.seen, one) !== covers(merge.arrived.seen, one);
  // A state that has just gone the other way explains why the sender no longer holds what it sent.
  const back = { type: 'State', from: who, to: from };
  const sender = at.world().processes.find(({ id }) => id === from);
  const theirs = sender && lastMerge(sender);
  const isMutual = theirs && unseenIn(merge.own.seen, theirs.arrived.seen).length === 0;
  const focus = { chain: 1, also: [...requestsOf(past, isNews), ...(isMutual ? [back] : [])] };
  const reason =
    ofRegisters(both) ?? ofRemoved(both) ?? ofAddWins(both, recentUpdates(past).filter(isNews)) ?? ofCounts(both);
  return { ...plain, title: `${who} merges`, weight: 'key', focus, ...reason };
}

function ofNoChange({ who, past, event, detail: { from, content } }: AtStep<Merged>): Telling {
  const sendOf = (merge: EventId) => past.cause(past.cause(merge));
  const since = past.at(sendOf(event.id));
  const first = stepsIn('merge', past, { process: who, since }).find(({ id }) => sendOf(id) === sendOf(event.id));
  const focus = { chain: 1 };
  // As a turn, it would hide a merge of the same instant that does change the replica.
  if (first === undefined || first.id === event.id)
    return {
      text: say`${who} merges the state of ${from}, and nothing changes.`,
      title: 'Nothing new',
      weight: 'detail',
      focus,
    };
  const text =
    first.at === event.at && first.detail.changed
      ? say`${who} merges the state of ${from} and now has ${content}. A duplicate arrives too. The second merge changes nothing.`
      : say`${who} merges a duplicate of the state of ${from}. The second merge changes nothing: it has ${content}.`;
  return { text, title: 'Merged twice', weight: 'key', focus };
}

function ofCounts({ who, detail: { from }, own, arrived, data, past, decided }: AtMerge): Telling | undefined {
  const decision = decided(mergedCounts);
  if (decision === undefined) return undefined;
  const { facts, result, departs } = decision;
  const [mine, theirs, merged] = [facts.mine, facts.theirs, result].map(clockText);
  if (mine === merged) return undefined;
  // An earlier state explains the counts that both had already.
  const where = ({ seen }: Data): boolean => [own, arrived].every((one) => unseenIn(seen, one.seen).length === 0);
  const earlier = { type: 'State', from: [who, from], to: [who, from], where };
  const shared = {
    rule: mergedCounts,
    focus: { chain: 1, also: [...requestsOf(past, (one) => covers(data.seen, one)), earlier] },
  };
  if (departs) {
    const text = say`${who} adds ${theirs} to its own ${mine} and gets ${merged}. <fault>Counts that both states include are counted twice</fault>.`;
    return { ...shared, text, title: `${who} counts twice`, weight: 'harm' };
  }
  const settled = say`The total is ${counterValue(data.counter)}`;
  return {
    ...shared,
    text: say`${who} had ${mine} and <now>receives ${theirs}</now>. It now has the larger count for each replica: ${merged}. <settled>${settled}</settled>.`,
    title: `${who} merges to ${counterValue(data.counter)}`,
  };
}

function ofRegisters({ who, own, arrived, data }: AtMerge): Telling | undefined {
  // The last key, whose comparison the picture shows.
  for (const winner of data.registers.toReversed()) {
    const loser = [...own.registers, ...arrived.registers].find(
      ({ key, time, origin }) => key === winner.key && (time !== winner.time || origin !== winner.origin),
    );
    if (loser === undefined) continue;
    const fault = say`discards ${loser.value === winner.value ? 'the other ' : ''}${loser.key}=${loser.value}`;
    const why =
      winner.time > loser.time
        ? say`its Lamport time is higher (${winner.time} > ${loser.time})`
        : say`the later replica wins a tie`;
    return {
      text: say`${who} merges and <settled>keeps ${winner.key}=${winner.value}</settled>, because ${why}. It <fault>${fault}</fault>.`,
      rule: laterWins,
    };
  }
  return undefined;
}

function ofRemoved(at: AtMerge): Telling | undefined {
  const { who, own, arrived, data } = at;
  const lacks = ({ set }: Data, { element }: Member): boolean => set.every((one) => one.element !== element);
  const removed = [...own.set, ...arrived.set].find((member) =>
    [own, arrived].some((side) => covers(side.seen, member) && lacks(side, member)),
  );
  if (removed === undefined) return undefined;
  if (at.decided(comparesTags)?.departs && data.set.some((one) => isSame(one, removed))) {
    const fate = lacks(own, removed) ? 'is back' : 'stays';
    const text = say`${who} takes the union of both sets, so <fault>the removed item ${removed.element} ${fate}</fault>. A union cannot tell "removed" from "not added yet".`;
    return { text, title: `A removed item ${fate}`, weight: 'harm' };
  }
  if (!lacks(data, removed)) return undefined;
  const settled = 'it stays removed';
  const text = say`${who} merges to ${contentOf(data)}. One replica had seen the add of ${removed.element} (tag ${tagText(removed)}) and removed it, so <settled>${settled}</settled>.`;
  return { text, assumes: [itemStays], rule: comparisonOf(removed.number, false, at) };
}

/** `updates`: those that the merge brings together. */
function ofAddWins(at: AtMerge, updates: readonly Update[]): Telling | undefined {
  const add = updates.find(
    (one) =>
      one.op === 'add' &&
      at.data.set.some((member) => isSame(member, one)) &&
      updates.some((other) => other.op === 'remove' && other.element === one.element && areConcurrent(one, other)),
  );
  if (add?.op !== 'add') return undefined;
  const text = say`${at.who} merges and keeps ${add.element}. Each add has its own tag. The remove had not seen the new tag ${tagText(add)}, so <settled>the add wins</settled>.`;
  return { text, title: 'The add wins', rule: comparisonOf(add.number, true, at) };
}

/** The rule, if its last comparison is the one that the sentence speaks of. */
function comparisonOf(tag: number, stays: boolean, { decided }: AtMerge): Telling['rule'] {
  const decision = decided(itemStays);
  return decision?.facts.tag === tag && decision.result === stays ? itemStays : undefined;
}
