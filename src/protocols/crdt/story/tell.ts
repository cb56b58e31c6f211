/** The sentence of the moment: what a replica does with an update, and what follows. */
import { listOf } from '../../../core/base/words.ts';
import {
  type AtArrival,
  type AtStep,
  type MessageQuery,
  narration,
  stateIn,
  type Telling,
} from '../../../core/sim/define.ts';
import { areConcurrent, type Update } from '../algorithm/data.ts';
import {
  type Carried,
  lastStep,
  type messages,
  type Of,
  payloadAt,
  requestText,
  type steps,
} from '../algorithm/messages.ts';
import { hasApplied, isByState, isSame, mayApply, replica } from '../algorithm/replica.ts';
import { counterValue } from '../algorithm/types/counter.ts';
import { covers, type Tag, tagText, unseenIn } from '../algorithm/types/ids.ts';
import { changeOf, changeText, contentOf } from '../algorithm/words.ts';
import { ofMerge } from './tell-merge.ts';
import { recentUpdates, requestsOf } from './updates.ts';
import { tellClient } from './work.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    update: ofUpdate,
    hold: (at) => ofEarly(at, at.detail.missing, true),
    apply: ofApplied,
    merge: ofMerge,
  },
  arrivals: { Reply: ofReply },
  events: {
    step: tellClient,
    timer: tellClient,
  },
});

function ofUpdate({ who, detail: { update }, world }: AtStep<Carried>): Telling | undefined {
  const state = stateIn(replica, world(), who);
  if (state === undefined) return undefined;
  const now = `applies the update (${changeText(update)}) at once`;
  const isCount = update.op === 'increment' || update.op === 'decrement';
  return {
    text: `${who} ${now} and has ${contentOf(state.data)}. Then it sends ${isByState(state) ? 'its whole state' : 'only the operation'}.`,
    title: isCount ? `${who} counts ${counterValue(state.data.counter)}` : `${who}: ${changeText(update)}`,
    phrases: { now },
    focus: { chain: 1 },
  };
}

function ofReply({
  who,
  from,
  payload: { ok, value },
  event,
  past,
}: AtArrival<Of<'Reply'>['payload']>): Telling | undefined {
  const operation = payloadAt('Request', past, past.cause(past.cause(event.id)))?.operation;
  if (operation === undefined) return undefined;
  if (!ok) {
    const why = operation.args?.text === undefined ? 'it found no such item' : 'the text is full';
    return { text: `${from} has turned down “${requestText(operation)}”: ${why}.`, title: `${from} refuses` };
  }
  if (value === undefined) return undefined;
  return {
    text: `${who} reads ${operation.key} and gets ${value === null ? 'nothing' : `“${value}”`}. A replica answers from the updates that it has applied.`,
    title: `${who} reads ${operation.key}`,
    weight: 'detail',
  };
}

function ofEarly(
  { who, detail: { update }, past, decided }: AtStep<Carried>,
  missing: readonly Tag[],
  isHeld: boolean,
): Telling {
  const recent = recentUpdates(past);
  const fault = listOf(missing.map((tag) => `“${changeOf(tag, recent)}”`));
  const now = isHeld ? `holds ${quoted(update)} back` : `applies ${quoted(update)} too early`;
  const isMissing = (one: Tag): boolean => missing.some((tag) => isSame(one, tag));
  // The picture shows the last comparison, which may be that of a later operation in the queue.
  const isLast = decided(mayApply)?.facts.needs.join() === Object.values(update.needs).join();
  return {
    text: `${who} ${now}: it depends on ${fault}, which must be applied first.`,
    title: isHeld ? `${who} holds ${tagText(update)} back` : 'Applied too early',
    weight: isHeld ? 'key' : 'harm',
    rule: isLast ? mayApply : undefined,
    despite: missing.length > 0 ? [mayApply] : [],
    phrases: { now, fault },
    focus: {
      chain: 2,
      missing: operationsWith(isMissing),
      also: [...requestsOf(past, isMissing), operationsWith(isMissing)],
    },
  };
}

function ofApplied(at: AtStep<Carried>): Telling | undefined {
  const { who, event, past } = at;
  const { update } = at.detail;
  const state = stateIn(replica, at.world(), who);
  if (state === undefined) return undefined;
  const { data } = state;
  if (state.early.some((one) => isSame(one, update))) return ofEarly(at, unseenIn(update.needs, data.seen), false);
  const isKept = update.op === 'add' && data.set.some((member) => isSame(member, update));
  const remove = recentUpdates(past).find(
    (one) =>
      isKept &&
      one.op === 'remove' &&
      one.element === update.element &&
      covers(one.needs, update) &&
      hasApplied(state, one),
  );
  if (remove?.op === 'remove') {
    const isRemove = (one: Tag): boolean => isSame(one, remove);
    const fault = `${who} holds the removed item ${remove.element}`;
    return {
      text: `${quoted(remove)} overtook ${quoted(update)} and was applied first. Now the add arrives, so ${fault}.`,
      title: 'The add comes last',
      despite: [mayApply],
      weight: 'harm',
      phrases: { now: 'the add arrives', fault },
      focus: { chain: 2, also: [...requestsOf(past, isRemove), { ...operationsWith(isRemove), to: who }] },
    };
  }
  const others = requestsOf(past, (one) => hasApplied(state, one) && areConcurrent(one, update));
  const after = update.op === 'insert' ? update.after : null;
  const left = data.text.find(({ origin, time }) => origin === after?.origin && time === after.time);
  const place = left?.deleted ? ` after the deleted "${left.char}", which stays as a tombstone` : '';
  const settled = `now has ${contentOf(data)}`;
  const previous = lastStep('apply', past, ({ id, process }) => id < event.id && process === who);
  const before = previous?.at === event.at ? `${quoted(previous.detail.update)}, and then ` : '';
  return {
    text: `${who} applies ${before}${quoted(update)}${place}. It ${settled}.`,
    title: `${who} applies ${tagText(update)}`,
    despite: [mayApply],
    weight: others.length > 0 ? 'key' : 'turn',
    phrases: { now: quoted(update), settled },
    focus: others.length > 0 ? { chain: 2, also: others } : { chain: 1 },
  };
}

function operationsWith(matches: (update: Update) => boolean): MessageQuery {
  return { type: 'Operations', where: ({ updates }: Of<'Operations'>['payload']) => updates.some(matches) };
}

function quoted(update: Update): string {
  const text = changeText(update);
  return text.includes('"') ? text : `“${text}”`;
}
