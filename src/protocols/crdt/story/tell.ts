/** The sentence of the moment: what a replica does with an update, and what follows. */
import { say, type Words } from '#say';
import type { AtArrival, AtStep, MessageQuery, Telling } from '../../toolkit.ts';
import { joined, listOf, narration, separated, stateIn } from '../../toolkit.ts';
import { areConcurrent, type Data, type Update } from '../algorithm/data.ts';
import {
  type Carried,
  type messages,
  type Of,
  payloadAt,
  requestText,
  type steps,
  stepsIn,
} from '../algorithm/messages.ts';
import { hasApplied, isByState, isSame, mayApply, type Replica, replica } from '../algorithm/replica.ts';
import { counterValue } from '../algorithm/types/counter.ts';
import { compareStamps, covers, type Tag, tagText, unseenIn } from '../algorithm/types/ids.ts';
import { changeOf, changeText, contentOf } from '../algorithm/words.ts';
import { ofMerge } from './tell-merge.ts';
import { recentUpdates, requestsOf } from './updates.ts';
import { tellClient } from './work.ts';

/** More operations of one step are counted. */
const MAX_LISTED = 3;
/** So many of a replica's latest steps are searched for operations that it has held back or applied. */
const RECENT_STEPS = 64;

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
  const now = say`applies the update (${changeText(update)}) at once`;
  const isCount = update.op === 'increment' || update.op === 'decrement';
  return {
    text: say`${who} <now>${now}</now> and has ${contentOf(state.data)}. Then it sends ${isByState(state) ? 'its whole state' : 'only the operation'}.`,
    title: isCount ? `${who} counts ${counterValue(state.data.counter)}` : `${who}: ${changeText(update)}`,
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
    const why = operation.args?.text === undefined ? say`It found no such item.` : say`The text is full.`;
    return {
      text: say`${from} has turned down “${requestText(operation)}”. ${why}`,
      title: `${from} refuses`,
      why,
    };
  }
  if (value === undefined) return undefined;
  return {
    text: say`${who} reads ${operation.key} and gets ${value === null ? 'nothing' : `“${value}”`}. A replica answers from the updates that it has applied.`,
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
  const now = isHeld ? say`holds ${quoted(update)} back` : say`applies ${quoted(update)} too early`;
  const isMissing = (one: Tag): boolean => missing.some((tag) => isSame(one, tag));
  // The picture shows the last comparison, which may be that of a later operation in the queue.
  const isLast = decided(mayApply)?.facts.needs.join() === Object.values(update.needs).join();
  return {
    text: say`${who} <now>${now}</now>: it depends on <fault>${fault}</fault>, which must be applied first.`,
    title: isHeld ? `${who} holds ${tagText(update)} back` : 'Applied too early',
    why: isHeld ? say`It depends on ${fault}.` : undefined,
    weight: isHeld ? 'key' : 'harm',
    rule: isLast ? mayApply : undefined,
    despite: missing.length > 0 ? [mayApply] : [],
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
    const fault = say`${who} holds the removed item ${remove.element}`;
    return {
      text: say`${quoted(remove)} overtook ${quoted(update)} and was applied first. Now <now>the add arrives</now>, so <fault>${fault}</fault>.`,
      title: 'The add comes last',
      despite: [mayApply],
      weight: 'harm',
      focus: { chain: 2, also: [...requestsOf(past, isRemove), { ...operationsWith(isRemove), to: who }] },
    };
  }
  const applied = stepsIn('apply', past, { process: who, since: event.at })
    .filter(({ id }) => past.cause(id) === past.cause(event.id))
    .map(({ detail }) => detail.update);
  const others = requestsOf(past, (one) => hasApplied(state, one) && applied.some((own) => areConcurrent(one, own)));
  const changes = applied.map(
    (one) =>
      say`${tagText(one) === tagText(update) ? say`<now>${quoted(one)}</now>` : quoted(one)}${placeOf(one, data)}`,
  );
  const settled = mayApplyMore(at, state) ? undefined : say`now has ${contentOf(data)}`;
  return {
    text: joined([say`${who} applies ${inOrder(changes)}.`, settled && say`It <settled>${settled}</settled>.`]),
    title: `${who} applies ${tagText(update)}`,
    despite: [mayApply],
    weight: others.length > 0 ? 'key' : 'turn',
    focus: others.length > 0 ? { chain: 2, also: others } : { chain: 1 },
  };
}

function placeOf(update: Update, { text }: Data): Words {
  const after = update.op === 'insert' ? update.after : null;
  const left = text.find(({ origin, time }) => origin === after?.origin && time === after.time);
  return left?.deleted ? say` after the deleted "${left.char}", which stays as a tombstone` : '';
}

/** A step applies operations in the order of their timestamps, and `state` is the result of them all. */
function mayApplyMore({ who, past, event, detail: { update } }: AtStep<Carried>, state: Replica): boolean {
  const updatesIn = (name: 'hold' | 'apply') =>
    stepsIn(name, past, { process: who, latest: RECENT_STEPS }).map(({ detail }) => detail.update);
  const arrived = payloadAt('Operations', past, past.cause(event.id))?.updates ?? [];
  const done = updatesIn('apply');
  return [...updatesIn('hold'), ...arrived].some(
    (one) => compareStamps(one, update) > 0 && hasApplied(state, one) && !done.some((other) => isSame(other, one)),
  );
}

function inOrder(changes: readonly Words[]): Words {
  if (changes.length > MAX_LISTED) return say`${changes.length} operations, ending with ${changes.at(-1)}`;
  return separated([...changes.slice(0, -1), say`${changes.length > 1 ? 'and then ' : ''}${changes.at(-1)}`], ', ');
}

function operationsWith(matches: (update: Update) => boolean): MessageQuery {
  return { type: 'Operations', where: ({ updates }: Of<'Operations'>['payload']) => updates.some(matches) };
}

function quoted(update: Update): string {
  const text = changeText(update);
  return text.includes('"') ? text : `“${text}”`;
}
