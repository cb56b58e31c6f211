/** The sentence of the moment: where an update is, who mends the chain, and what stands still until then. */

import { inMs } from '../../../core/base/words.ts';
import type { Decided, Scenario, StepsOf, Telling, Trace, TraceEvent, World } from '../../../core/sim/define.ts';
import { chainOf, isController, positionOf, successorOf } from '../algorithm/configuration.ts';
import { type Command, stepOf, type steps, stepsIn, type Update } from '../algorithm/messages.ts';
import { EARLIER_CLIENT } from '../algorithm/objects.ts';
import { serverIn, serverOf } from '../algorithm/server.ts';
import { inProcess, isSynced, placeOf, type ServerState } from '../algorithm/state.ts';
import { commits, waitsForCommit } from '../algorithm/updates.ts';
import { decidedChain } from './decided-chain.ts';
import { NO_MESSAGES, ofConfiguration, ofMinority, ofSync } from './tell-control.ts';
import { ofAnswer, ofSkip } from './tell-harm.ts';
import { ofQuery, ofRead } from './tell-reads.ts';
import { ofCrash, ofReceive, ofSend } from './tell-trouble.ts';
import { tellClient } from './work.ts';

export function tell(
  event: TraceEvent,
  world: () => World,
  scenario: Scenario,
  past: Trace,
  decided: Decided,
): Telling | undefined {
  const { process } = event;
  if (process === undefined) return undefined;
  if (event.kind === 'crash') return ofCrash(process, world(), scenario);
  if (event.kind === 'send') return ofSend(event, world, past);
  if (event.kind === 'receive') return ofReceive(event, world, decided);
  const harm = event.kind === 'respond' && scenario.flaws.length > 0 && ofAnswer(event, world(), past, scenario.flaws);
  if (harm) return harm;
  if (scenario.clients.includes(process)) return tellClient(event, world, past);
  if (event.kind !== 'step') return undefined;
  if (event.name === 'role' && isController(process) && event.detail.role === 'leader')
    return {
      text: `${process} is elected leader of the control plane.`,
      title: `${process} leads`,
      focus: NO_MESSAGES,
    };
  if (event.name === 'append' || event.detail.role === 'candidate')
    return ofMinority(process, event.name === 'role', world(), scenario);
  const step = stepOf(event);
  switch (step?.name) {
    case 'configure':
      return isController(process) ? ofConfiguration(step, world(), scenario, past) : undefined;
    case 'update':
      return ofUpdate(step, world(), scenario);
    case 'clean':
      return ofClean(step, world(), scenario, past);
    case 'sync':
      return step.detail.epoch > 1 || step.detail.last > 0 ? ofSync(step, world(), past) : undefined;
    case 'copy':
      return {
        text: `${process} has copied the data of the tail. It asks to join the chain as the new tail.`,
        title: `${process} catches up`,
        weight: 'key',
        focus: { chain: 2, effects: false },
      };
    case 'query':
      return ofQuery(step);
    case 'read':
      return ofRead(step, world(), past);
    default:
      return undefined;
  }
}

/** The request, and each hop of its update as far as it has come. */
function wayOf({ configuration, history }: ServerState, seq: number) {
  const { client = [], request } = history.get(seq - 1) ?? {};
  const chain = chainOf(configuration);
  return [
    { type: 'Request', from: client, to: chain[0], where: (one: Command) => one.request === request },
    ...chain.map((from, index) => ({
      type: 'Update',
      from,
      to: chain[index + 1] ?? [],
      where: (one: { readonly update: Update }) => one.update.seq === seq,
    })),
  ];
}

/** The hops of a write are turns only where writes are the subject. */
function isAboutWrites({ protocol, faults }: Scenario): boolean {
  return protocol === 'chain' && faults.length === 0;
}

function ofUpdate(
  { process, detail }: Extract<StepsOf<typeof steps>, { name: 'update' }>,
  world: World,
  scenario: Scenario,
): Telling | undefined {
  const state = serverIn(world, process);
  if (state === undefined) return undefined;
  const update = `${detail.key}=${detail.value}`;
  const skip = ofSkip(state, update, world);
  if (skip !== undefined) return skip;
  const next = successorOf(state.configuration, process);
  const focus = { chain: 0, also: wayOf(state, detail.seq), key: 'Update', settled: { type: ['Ack', 'Reply'] } };
  if (detail.state === 'clean') {
    if (!chainOf(decidedChain(world)).includes(process))
      return {
        text: `${process} stores ${update} as the tail of an old chain. It is not in the current one.`,
        title: 'An old tail',
        focus,
      };
    const isAlone = placeOf(state) === 'alone';
    const now = isAlone ? `${process} is the whole chain` : `${update} has reached the tail`;
    const settled = isAlone ? `commits ${update}` : 'it is committed';
    return {
      text: isAlone
        ? `${now}, so it ${settled} at once.`
        : `${now}, so ${tellCopies(state, detail.seq, world)}${settled}. ${tellAck(state)}`,
      rule: commits,
      title: 'The tail commits',
      weight: isAboutWrites(scenario) ? 'key' : 'turn',
      phrases: { now, settled },
      focus,
    };
  }
  if (next === undefined || !isSynced(state)) return undefined;
  const [now, dirty] = [`passes it on to ${next}`, inProcess(state).length];
  const isHead = positionOf(state.configuration, process) === 'head';
  if (dirty > 2 && isHead)
    return {
      text: `${process} takes ${update} and ${now} without waiting for earlier acks. It now has ${dirty} dirty writes: sent, but not yet acknowledged.`,
      title: 'Many writes under way',
      weight: isAboutWrites(scenario) ? 'key' : 'turn',
      phrases: { now },
      focus,
    };
  return {
    text: `${process} stores ${update} and ${now}. The write is dirty: not yet known to be committed.`,
    title: `${process} passes it on`,
    weight: isAboutWrites(scenario) || (isHead && scenario.faults.length === 0) ? 'turn' : 'detail',
    phrases: { now },
    focus,
  };
}

/** Says that all have the update, if that is so. */
function tellCopies({ history }: ServerState, seq: number, { processes }: World): string {
  const update = history.get(seq - 1);
  const copies = processes.flatMap(({ snapshot }) => serverOf(snapshot) ?? []).map((one) => one.history.get(seq - 1));
  const isEverywhere = copies.every((copy) => copy && copy.key === update?.key && copy.value === update.value);
  return isEverywhere ? 'every server has it and ' : '';
}

function tellAck(state: ServerState): string {
  const answers = state.self.options.reply === 'tail' && waitsForCommit(state);
  return `The tail ${answers ? 'answers the client and ' : ''}sends an ack back up the chain.`;
}

/** A write that has passed a middle server whose links to both neighbours are slow. */
function ofSlowWrite(
  state: ServerState,
  seq: number,
  world: World,
  { network, faults }: Scenario,
  past: Trace,
): Telling | undefined {
  if (!faults.some(({ kind }) => kind === 'degrade')) return undefined;
  const chain = chainOf(state.configuration);
  const slowLinks = world.links.filter(({ delay }) => delay[0] > network.delay[1]);
  const slow = chain.find((id, index) =>
    [chain[index - 1], chain[index + 1]].every((peer) => slowLinks.some(({ from, to }) => from === id && to === peer)),
  );
  const update = state.history.get(seq - 1);
  const start = stepsIn('update', past, { process: state.self.id, latest: 20 }).find(
    ({ detail }) => detail.seq === seq,
  );
  if (slow === undefined || update === undefined || start === undefined) return undefined;
  const fault = `the slow ${slow}`;
  return {
    text: `${update.key}=${update.value} took ${inMs(world.at - start.at, 0)} down the chain and back. Every write and its ack must pass ${fault}.`,
    title: 'A slow write',
    weight: 'key',
    phrases: { fault },
    focus: { chain: 2 * (chain.length - 1), effects: false },
  };
}

function ofClean(
  { process, detail }: Extract<StepsOf<typeof steps>, { name: 'clean' }>,
  world: World,
  scenario: Scenario,
  past: Trace,
): Telling | undefined {
  const state = serverIn(world, process);
  if (state === undefined || positionOf(state.configuration, process) !== 'head') return undefined;
  const slow = ofSlowWrite(state, detail.seq, world, scenario, past);
  if (slow !== undefined) return slow;
  const update = state.history.get(detail.seq - 1);
  if (update?.seq !== detail.seq) return undefined;
  const settled = `${update.key}=${update.value} is committed`;
  const answers = state.self.options.reply === 'head' && waitsForCommit(state) && update.client !== EARLIER_CLIENT;
  if (answers && isAboutWrites(scenario))
    return {
      text: `${settled}: it went down to the tail, and the ack came back. Here the head answers ${update.client}; in the original paper the tail does.`,
      title: 'The ack is back',
      phrases: { settled },
      focus: { chain: 2 * state.configuration.members.length - 1, key: 'Reply', settled: { type: ['Ack', 'Reply'] } },
    };
  return {
    text: `The ack is back at the head. Now it knows that ${settled}${answers ? `, and answers ${update.client}` : ''}.`,
    title: 'The ack is back',
    weight: isAboutWrites(scenario) ? 'turn' : 'detail',
    phrases: { settled },
    focus: { chain: state.configuration.members.length - 1, settled: { type: ['Ack', 'Reply'] } },
  };
}
