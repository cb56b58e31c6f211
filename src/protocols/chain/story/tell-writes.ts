/** The sentences of a write on its way down the chain, and of its ack on the way back. */
import { say } from '#say';
import type { AtEvent, AtStep, EventId, MessageQuery, Occasion, Scenario, Telling } from '../../toolkit.ts';
import { inMs, joined, whyUnanswered } from '../../toolkit.ts';
import { chainOf } from '../algorithm/configuration.ts';
import { type Command, lastSent, lastStep, pairText, payloadAt, type Update } from '../algorithm/messages.ts';
import { EARLIER_CLIENT } from '../algorithm/objects.ts';
import { serverIn } from '../algorithm/server.ts';
import { inProcess, isSynced, placeOf, type ServerState, successorIn } from '../algorithm/state.ts';
import { commits, isInOrder, resends, waitsForCommit } from '../algorithm/updates.ts';
import { decidedChain, rivalOf } from './onlooker.ts';
import { ofSkip } from './tell-harm.ts';

const ANSWERS = { type: ['Ack', 'Reply'] };

/** The hops of a write are turns only where writes are the subject. */
function isAboutWrites({ protocol, faults }: Scenario): boolean {
  return protocol === 'chain' && faults.length === 0;
}

/** The request, and each hop of its update as far as it has come. */
function wayOf({ configuration, history }: ServerState, seq: number): readonly MessageQuery[] {
  const { client = [], request } = history.get(seq - 1) ?? {};
  const chain = chainOf(configuration);
  const where = ({ update }: { readonly update: Update }) => update.seq === seq;
  return [
    { type: 'Request', from: client, to: chain[0], where: (one: Command) => one.request === request },
    ...chain.map((from, index) => ({ type: 'Update', from, to: chain[index + 1] ?? [], where })),
  ];
}

export function ofUpdate(at: AtStep<Pick<Update, 'key' | 'value' | 'seq'> & { state: string }>): Telling | undefined {
  const { who, detail, scenario, world } = at;
  const state = serverIn(world(), who);
  if (state === undefined) return undefined;
  const update = pairText(detail);
  const skip = ofSkip(state, update, world());
  if (skip !== undefined) return skip;
  const focus = { chain: 0, also: wayOf(state, detail.seq), key: 'Update', settled: ANSWERS };
  if (detail.state === 'clean') return { ...ofCommit(at, state, update), focus };
  const next = successorIn(state);
  if (next === undefined || !isSynced(state)) return undefined;
  const now = say`passes it on to ${next}`;
  const dirty = inProcess(state).length;
  const isHead = placeOf(state) === 'head';
  if (dirty > 2 && isHead)
    return {
      text: say`${who} takes ${update} and <now>${now}</now> without waiting for earlier acks. It now has ${dirty} dirty writes: sent, but not yet acknowledged.`,
      title: 'Many writes under way',
      weight: isAboutWrites(scenario) ? 'key' : 'turn',
      focus,
    };
  return {
    text: say`${who} stores ${update} and <now>${now}</now>. The write is dirty: not yet known to be committed.`,
    title: `${who} passes it on`,
    weight: isAboutWrites(scenario) || (isHead && scenario.faults.length === 0) ? 'turn' : 'detail',
    focus,
  };
}

function ofCommit({ who, scenario, past, world, decided }: Occasion, state: ServerState, update: string): Telling {
  const decision = decided(commits);
  if (decision?.departs && decision.result)
    return {
      text: say`${who} commits ${update}, although it is not the tail.`,
      title: `${who} commits early`,
      rule: commits,
      despite: [commits],
    };
  const latest = decidedChain(world());
  if (state.configuration.epoch === latest.epoch && rivalOf(state.configuration, past)) {
    return {
      text: say`${who} stores ${update} as the tail of its chain. But there is <fault>a rival chain of epoch ${latest.epoch}</fault>, and neither has replaced the other.`,
      title: 'Two rival chains',
    };
  }
  if (!chainOf(latest).includes(who))
    return {
      text: say`${who} stores ${update} as the tail of an old chain. It is not in the current one.`,
      title: 'An old tail',
    };
  const commit = {
    rule: commits,
    title: 'The tail commits',
    weight: isAboutWrites(scenario) ? 'key' : 'turn',
  } as const;
  if (placeOf(state) === 'alone')
    return { ...commit, text: say`${who} is the whole chain, so it commits ${update} at once.` };
  const answers = decided(waitsForCommit)?.result ? say`answers the client and ` : '';
  const text = say`<now>${update} has reached the tail</now>, so it has passed every server and <settled>is committed</settled>. The tail ${answers}sends an ack back up the chain.`;
  return { ...commit, text };
}

export function ofClean(at: AtStep<Pick<Update, 'seq'>>): Telling | undefined {
  const { who, detail, scenario, world, decided } = at;
  const state = serverIn(world(), who);
  const update = state?.history.get(detail.seq - 1);
  if (state === undefined || placeOf(state) !== 'head' || update?.seq !== detail.seq) return undefined;
  const slow = ofSlowWrite(at, chainOf(state.configuration), update);
  if (slow !== undefined) return slow;
  const hops = state.configuration.members.length - 1;
  const settled = say`${pairText(update)} is committed`;
  const back = { title: 'The ack is back', assumes: [commits, isInOrder] };
  if (isAboutWrites(scenario) && update.client !== EARLIER_CLIENT && decided(waitsForCommit)?.result)
    return {
      ...back,
      text: say`<settled>${settled}</settled>: it went down to the tail, and the ack came back. Here the head answers ${update.client}; in the original paper the tail does.`,
      focus: { chain: 2 * hops + 1, key: 'Reply', settled: ANSWERS },
    };
  return {
    ...back,
    text: say`The ack is back at the head. Now it knows that <settled>${settled}</settled>.`,
    weight: isAboutWrites(scenario) ? 'turn' : 'detail',
    focus: { chain: hops, settled: ANSWERS },
  };
}

/** A write that has passed a middle server whose links to both neighbours are slow. */
function ofSlowWrite(
  { who, world, scenario, past }: Occasion,
  chain: readonly string[],
  update: Update,
): Telling | undefined {
  const slowLinks = world().links.filter(({ delay }) => delay[0] > scenario.network.delay[1]);
  const slow = chain.find((id, index) =>
    [chain[index - 1], chain[index + 1]].every((peer) => slowLinks.some(({ from, to }) => from === id && to === peer)),
  );
  const start = slow && lastStep('update', past, ({ process, detail }) => process === who && detail.seq === update.seq);
  if (!start) return undefined;
  return {
    text: say`${pairText(update)} took ${inMs(world().at - start.at, 0)} down the chain and back. Every write and its ack must pass <fault>the slow ${slow}</fault>.`,
    title: 'A slow write',
    assumes: [commits, isInOrder],
    weight: 'key',
    focus: { chain: 2 * (chain.length - 1), effects: false },
  };
}

export function ofResend(at: AtEvent<'send'>): Telling | undefined {
  const { who, event, past, world } = at;
  const update = payloadAt('Update', past, event.id)?.update;
  const state = update && past.kind(past.cause(event.id)) === 'timer' && serverIn(world(), who);
  if (!state) return undefined;
  const isOwn = (send: EventId) => payloadAt('Update', past, send)?.update.seq === update.seq;
  const sent = lastSent('Update', past.prefix(past.cause(event.id)), ({ from, send }) => from === who && isOwn(send));
  const reason = sent && whyUnanswered(at, { since: sent.send, isOwn });
  const isAnswered = past.operations.some(
    ({ client, key, value, status }) =>
      client === update.client && key === update.key && value === update.value && status === 'ok',
  );
  return {
    ...reason,
    text: joined([
      say`${who} has <fault>no ack for ${pairText(update)}</fault>, so it sends it to ${event.to} again.`,
      reason?.why,
      isAnswered && say`${update.client} was already told that it is done.`,
    ]),
    rule: resends,
    despite: [resends],
    title: `${who} sends it again`,
    focus: { chain: 0, effects: false, sends: [event.id] },
  };
}
