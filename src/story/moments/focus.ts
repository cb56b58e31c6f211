/** The focus of a moment: the messages that its sentence is about, numbered in order. It reads only the past. */

import { present } from '../../core/base/assert.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { FocusSpec } from '../../core/sim/protocol/telling.ts';
import { endsOf, fateOf, findMessages, handlerOf, hasArrived, sendsOf, triggeringMessage } from '../find-messages.ts';
import { isHidden, type Visibility, visibilityIn } from '../marks/visibility.ts';
import { isRoutine } from '../notable.ts';
import { unansweredAt } from '../why/holdup.ts';
import { marksOfHits, toldHits } from './fault-messages.ts';
import type { Moment } from './moment.ts';

export interface Focus {
  /** In the order of their steps; siblings come last. */
  readonly messages: readonly FocusMessage[];
  readonly silences: readonly Silence[];
}

export interface FocusMessage {
  readonly send: EventId;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly weight: 'key' | 'chain' | 'sibling';
  /** From 1. Parallel messages share a number, and a sibling has none. */
  readonly step: number | undefined;
  /** The sentence is about the fact that this message has not arrived. */
  readonly isMissing: boolean;
  readonly tone?: 'settled' | 'fault' | undefined;
  /** What a fault has done to it: "+600 ms" or "twice". */
  readonly mark?: string | undefined;
}

/** A message that was expected and never sent. */
export interface Silence {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly words: string | undefined;
}

const NO_FOCUS: Focus = { messages: [], silences: [] };

/** The most numbered steps that a reader can follow. The oldest steps of a longer chain are left out. */
const MAX_STEPS = 5;
/** If a handler sends many types of message, only this many are shown. */
const MAX_EFFECT_STEPS = 2;

type Run = Pick<Simulation, 'trace' | 'protocol' | 'scenario'>;
/** The sends of parallel messages. */
type Step = readonly EventId[];

/** The sends that a moment's sentence may be about, grouped by their role in the moment. */
interface Candidates extends Absences {
  /** The messages that led to the event, the latest first. */
  readonly chain: readonly EventId[];
  /** The replies of a quorum. */
  readonly counted: Step;
  /** The messages that the event's handler sends. */
  readonly effects: readonly Step[];
}

interface Absences {
  readonly missing: Step;
  readonly silences: readonly Silence[];
}

/** With `view`, the author's marks that are specific to that view are applied too. */
export function focusOf({ trace: whole, protocol, scenario }: Run, moment: Moment | undefined, view?: string): Focus {
  if (moment === undefined) return NO_FOCUS;
  const spec = moment.focus ?? {};
  const trace = whole.prefix(whole.countAt(moment.at));
  const past = { trace, protocol, scenario };
  const visibility = visibilityIn(moment, view);
  const candidates = candidatesOf(past, moment);
  const usual = chooseSteps(trace, spec, candidates);
  const isEmpty = usual.length + candidates.silences.length === 0;
  const hits = [...toldHits(past, moment), ...(isEmpty ? lostBefore(past, moment) : [])];
  const chosen = hits.reduce((all, send) => withStep(all, [send]), usual);
  const steps = visibleSteps(trace, chosen, visibility);
  const numbered = steps.flat();
  const key = numbered.findLast((send) => trace.word(send) === spec.key) ?? defaultKey(candidates, numbered);
  const followed = candidates.chain.filter((send) => chosen.flat().includes(send));
  const faint = contextOf(trace, spec, followed).filter(
    (send) => !numbered.includes(send) && !isHidden(trace, visibility, send),
  );
  const messages = weighted(steps, key, faint).map(describer(trace, spec, candidates));
  return {
    messages: withHits(messages, hits, marksOfHits(past, moment)),
    silences: visibleSilences(candidates, visibility),
  };
}

/**
 * Makes a message the key message if the sentence is about a fault on it. Delayed and duplicated messages get a mark
 * and the fault colour.
 */
function withHits(
  messages: readonly FocusMessage[],
  hits: readonly EventId[],
  marks: ReadonlyMap<EventId, string>,
): readonly FocusMessage[] {
  return messages.map((message) => {
    if (message.weight === 'sibling') return message;
    const isHit = hits.includes(message.send);
    const mark = marks.get(message.send);
    const weight = hits.length === 0 ? message.weight : isHit ? 'key' : 'chain';
    return isHit || mark ? { ...message, weight, tone: 'fault', mark } : { ...message, weight };
  });
}

function candidatesOf(run: Run, { event, process, focus: spec = {} }: Moment): Candidates {
  return {
    chain: event === undefined ? [] : chainOf(run, event, spec.chain),
    effects: event === undefined || spec.effects === false ? [] : effectsOf(run, event, spec.key),
    counted: spec.counted ? findMessages(run.trace, { to: process, ...spec.counted }, 'receive') : [],
    ...absencesOf(run.trace, process, spec.missing),
  };
}

/** Takes the effects and all the messages that the protocol requests. Then adds the causal chain, up to `MAX_STEPS`. */
function chooseSteps(trace: Trace, spec: FocusSpec, { chain, counted, missing, effects }: Candidates): readonly Step[] {
  const also = (spec.also ?? []).map((query) => findMessages(trace, query));
  let steps = [counted, missing, spec.sends ?? [], ...also, ...effects].reduce(withStep, []);
  // The requests of a quorum share a step, as its replies do.
  const requests = counted.flatMap((reply) => triggeringMessage(trace, reply) ?? []);
  for (const send of chain) {
    const parallel = siblingsOf(trace, send).filter((one) => requests.includes(one));
    const longer = withStep(steps, [send, ...parallel]);
    if (longer.length > MAX_STEPS && spec.chain === undefined) break;
    steps = longer;
  }
  return steps;
}

/** Adds and removes messages as the author's marks say, and sorts the steps by their first send. */
function visibleSteps(trace: Trace, steps: readonly Step[], visibility: Visibility): readonly Step[] {
  return addedByAuthor(trace, visibility)
    .reduce(withStep, steps)
    .map((step) => step.filter((send) => !isHidden(trace, visibility, send)))
    .filter((step) => step.length > 0)
    .sort((a, b) => Math.min(...a) - Math.min(...b));
}

function visibleSilences({ silences }: Absences, { hidden }: Visibility): readonly Silence[] {
  return silences.filter(({ from, to }) => !hidden.includes(from) && !hidden.includes(to));
}

/** The missing message, else the one that has just arrived, else the last. A sentence about a silence has no key. */
function defaultKey({ missing, silences, chain }: Candidates, numbered: readonly EventId[]): EventId | undefined {
  if (missing.length > 0 || silences.length > 0) return missing[0];
  return chain[0] ?? numbered.at(-1);
}

/** The rest of each broadcast in the chain, and the messages that the protocol names as context. */
function contextOf(trace: Trace, { context = [] }: FocusSpec, chain: readonly EventId[]): readonly EventId[] {
  const siblings = chain.flatMap((send) => siblingsOf(trace, send));
  return [...new Set([...siblings, ...context.flatMap((query) => findMessages(trace, query))])];
}

type Weighted = Pick<FocusMessage, 'send' | 'weight' | 'step'>;

/** All messages in the step of the key message have its weight. */
function weighted(steps: readonly Step[], key: EventId | undefined, faint: readonly EventId[]): readonly Weighted[] {
  const numbered = steps.flatMap((sends, index) => {
    const weight = key !== undefined && sends.includes(key) ? 'key' : 'chain';
    return sends.map((send): Weighted => ({ send, weight, step: index + 1 }));
  });
  return [...numbered, ...faint.map((send): Weighted => ({ send, weight: 'sibling', step: undefined }))];
}

/** Returns a function that adds a message's sender, receiver and tone. `fault` takes priority over `settled`. */
function describer(trace: Trace, spec: FocusSpec, { missing }: Absences): (message: Weighted) => FocusMessage {
  const tones = new Map<EventId, FocusMessage['tone']>();
  for (const tone of ['settled', 'fault'] as const)
    for (const send of spec[tone] ? findMessages(trace, spec[tone]) : []) tones.set(send, tone);
  return ({ send, weight, step }) => ({
    send,
    ...endsOf(trace, send),
    weight,
    step,
    isMissing: missing.includes(send),
    tone: tones.get(send),
  });
}

/** The messages that the author's marks add to the focus. Messages of one broadcast form one step. */
function addedByAuthor(trace: Trace, { shown }: Visibility): readonly Step[] {
  const sends = shown.filter((one) => typeof one === 'number').filter((id) => trace.kind(id) === 'send');
  return sends.map((send) => [send, ...siblingsOf(trace, send).filter((one) => sends.includes(one))]);
}

/** Adds a step, or merges it into the one with which it shares a message. */
function withStep(steps: readonly Step[], step: Step): readonly Step[] {
  const added = step.filter((send) => !steps.some((one) => one.includes(send)));
  if (added.length === 0) return steps;
  const shared = steps.find((one) => one.some((send) => step.includes(send)));
  return shared === undefined ? [...steps, added] : steps.map((one) => (one === shared ? [...one, ...added] : one));
}

/** The messages that led to the event, the latest first, back to the request, timer or fault that started the chain. */
function chainOf(run: Run, event: EventId, length: number | undefined): readonly EventId[] {
  const { trace } = run;
  const chain: EventId[] = [];
  let send = triggeringMessage(trace, event);
  while (send !== undefined && chain.length < (length ?? MAX_STEPS)) {
    if (length === undefined && chain.length > 0 && isRoutine(run, send)) break;
    if (trace.from(send) !== trace.to(send)) chain.push(send);
    send = triggeringMessage(trace, send);
  }
  return chain;
}

/** One step for each type of message that the event's handler sends. */
function effectsOf(run: Run, event: EventId, keyType: string | undefined): readonly Step[] {
  const { trace } = run;
  const sends = sendsOf(trace, event).filter(
    (send) => send === event || trace.word(send) === keyType || !isRoutine(run, send),
  );
  const types = [...new Set(sends.map((send) => trace.word(send)))].slice(0, MAX_EFFECT_STEPS);
  return types.map((type) => sends.filter((send) => trace.word(send) === type));
}

/** The other messages of the same broadcast. */
function siblingsOf(trace: Trace, send: EventId): readonly EventId[] {
  return sendsOf(trace, send).filter((one) => trace.to(one) !== trace.to(send) && trace.word(one) === trace.word(send));
}

function absencesOf(trace: Trace, process: ProcessId | undefined, query: FocusSpec['missing']): Absences {
  if (query === undefined) return { missing: [], silences: [] };
  const receivers = [present(query.to ?? process, 'the receiver of a missing message')].flat();
  const missing = findMessages(trace, { ...query, to: receivers }).filter((send) => !hasArrived(trace, send));
  const links = missing.map((send) => endsOf(trace, send));
  const silences = [query.from ?? []]
    .flat()
    .flatMap((from) => receivers.map((to) => ({ from, to, words: query.words })))
    .filter(({ from, to }) => from !== to && !links.some((link) => link.from === from && link.to === to));
  return { missing, silences };
}

/** For a timeout: the request or reply that was lost. */
function lostBefore(past: Pick<Simulation, 'trace' | 'protocol' | 'scenario'>, { event }: Moment): readonly EventId[] {
  const { trace } = past;
  if (event === undefined || trace.kind(Math.max(0, handlerOf(trace, event))) !== 'timer') return [];
  const { sends = [] } = unansweredAt(past, event, { isOwn: (send) => !isRoutine(past, send) }) ?? {};
  return sends.filter((send) => trace.kind(fateOf(trace, send) ?? send) === 'lost').slice(-1);
}
