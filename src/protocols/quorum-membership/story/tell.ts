/** The sentence of the moment: who is silent, who votes, and what the accused may still do. */

import { say } from '#say';
import { hasJustResumed } from '../../common/recent-history.ts';
import type { AtStep, FocusSpec, MessageQuery, Occasion, ProcessId, Telling, World } from '../../toolkit.ts';
import { count, fewest, inMs, narration, stateIn, statesIn } from '../../toolkit.ts';
import { member } from '../algorithm/machine.ts';
import {
  type Accused,
  type Declaration,
  includes,
  lastReceived,
  lastStep,
  type Member,
  type messages,
  type steps,
} from '../algorithm/messages.ts';
import { accusersOf, ackLasts, declaresDead, mustObey, supportNeeded, votesDead } from '../algorithm/state.ts';
import { statusesOf } from './opinions.ts';

const NO_MESSAGES = { chain: 0, effects: false };

export const tell = narration<typeof messages, typeof steps>({
  steps: { vote: ofVote, declare: ofDeclaration, act: ofZombie },
  roles: { waiting: ofWaiting, member: ofMember, rejoining: ofObeying },
});

function majorityOf(nodes: number): number {
  return Math.floor(nodes / 2) + 1;
}

function ofVote({ who, detail: { dead }, event, past, world, decided }: AtStep<Accused>): Telling {
  const timeout = decided(votesDead)?.facts.timeout ?? 0;
  // It ignores the heartbeats of a node that others have declared dead.
  const heardAt = lastReceived('Heartbeat', past, ({ from, to }) => from === dead && to === who)?.at ?? 0;
  const fault = say`has ${event.at - heardAt < timeout ? 'accepted' : 'had'} no heartbeat from ${dead}`;
  const now = say`votes ${dead} dead`;
  const tally = decided(declaresDead);
  const state = stateIn(member, world(), who);
  const nodes = tally?.facts.nodes ?? 0;
  const needed = state && fewest(nodes, (votes) => declaresDead(state, { votes }));
  const quorum = needed === majorityOf(nodes) ? say`: a majority of ${needed} must agree` : '';
  const effect = tally?.departs
    ? say`, and here one vote is enough`
    : tally && say`, but one vote is not enough${quorum}`;
  return {
    text: say`${who} <fault>${fault}</fault> for ${inMs(timeout, 0)}${event.at - heardAt < timeout ? say` by its own clock` : ''}. It <now>${now}</now>${effect ?? ''}.`,
    plain: say`${who} ${now}.`,
    assumes: [votesDead],
    title: `A vote against ${dead}`,
    // An instant keeps one sentence, and a declaration matters more.
    weight: lastStep('declare', past)?.at === event.at ? 'turn' : 'key',
    focus: { ...silenceOf(dead, [who], world()), effects: true },
    rule: tally?.facts.votes === 1 ? declaresDead : undefined,
  };
}

function ofDeclaration({ who, detail, scenario, world, decided }: AtStep<Declaration>): Telling | undefined {
  const { dead, epoch, voters } = detail;
  // A process that declares itself dead changes its role, which is told.
  if (dead === who) return undefined;
  const size = scenario.processes.length;
  const isMajority = 2 * voters.length > size;
  const now = say`${voters.length} of ${size} votes`;
  const fault = say`declares ${dead} dead`;
  const against = statusesOf(world()).find(({ process }) => process === who)?.against.length ?? 0;
  const isSpared = isMajority && against > 1 && 2 * against <= size;
  const contrast = isSpared ? say` The ${against} votes against ${who} are too few to declare it dead.` : '';
  return {
    text: say`${who} counts <now>${now}</now> against ${dead}. That is ${isMajority ? say`a majority, so` : say`not a majority, but`} it <fault>${fault}</fault>.${contrast}`,
    assumes: isSpared ? [declaresDead] : [],
    despite: [declaresDead, votesDead, mustObey],
    title: `${dead} is voted out`,
    why: say`${who} counts ${now} against it.`,
    weight: isMajority ? 'key' : 'harm',
    focus: { ...silenceOf(dead, voters.includes(who) ? [who] : [], world()), counted: votesAgainst(dead, epoch) },
    // The step's last count may be about another node.
    rule: decided(declaresDead)?.facts.votes === voters.length ? declaresDead : undefined,
  };
}

function ofWaiting({ who, event, scenario, world, decided }: Occasion): Telling | undefined {
  if (event.at === 0) {
    const state = stateIn(member, world(), who);
    if (state && supportNeeded(state) < majorityOf(scenario.processes.length)) return undefined;
    const text = 'Each node sends heartbeats. It may work only while a majority answers them.';
    return { text, title: 'The rule', weight: 'detail', focus: NO_MESSAGES };
  }
  if (decided(supportNeeded) === undefined) return undefined;
  return {
    text: say`<fault>${who} has no recent answers from a majority</fault>. It is healthy, but it must not work.`,
    plain: say`${who} has too few valid acknowledgements left, so it stops working.`,
    assumes: [ackLasts],
    title: `${who} may not work`,
    why: 'It has no recent answers from a majority.',
    focus: { ...NO_MESSAGES, also: [{ type: 'Heartbeat', from: who }] },
  };
}

function ofMember({ who, event, past, world, decided }: Occasion): Telling | undefined {
  if (decided(supportNeeded)?.departs) return undefined;
  const before = lastStep('act', past, ({ process, at }) => process === who && at < event.at)?.detail.epoch;
  const again = before === stateIn(member, world(), who)?.epoch ? ' again' : say` again, as a new member`;
  return {
    text: say`<settled>A majority hears ${who}</settled>, counting itself. So it may work${before === undefined ? '' : again}.`,
    plain: say`${who} counts enough acknowledgements, so it may work.`,
    title: before === undefined ? 'A majority answers' : `${who} is back`,
    focus: { chain: 2, effects: false, settled: { type: 'HeartbeatAck' } },
  };
}

function ofObeying({ who, scenario, past, world, decided }: Occasion): Telling | undefined {
  const state = stateIn(member, world(), who);
  if (state === undefined) return undefined;
  const voters = accusersOf(state, state.epoch - 1);
  const title = `${who} obeys`;
  const plain = say`${who} knows of ${count(voters.length, 'vote')} against it, and asks to join again.`;
  if (2 * voters.length <= scenario.processes.length) {
    const news = decided(mustObey)?.facts.declared
      ? say`it was declared dead`
      : say`the votes against it leave it no majority`;
    const text = say`${who} learns that ${news}. It obeys, and asks to join again.`;
    return { text, plain, title, focus: { chain: 1, effects: false } };
  }
  const now = say`${voters.length} of ${scenario.processes.length} nodes vote it dead`;
  const counted = votesAgainst(who, state.epoch - 1);
  if (hasJustResumed(past, who))
    return {
      text: say`<fault>${who} was paused</fault>, so it sent no heartbeats. It wakes up and hears that <now>${now}</now>. It must obey the majority and stop.`,
      title,
      weight: 'key',
      focus: { ...NO_MESSAGES, counted },
      covers: (one) => one.kind === 'pause' && one.process === who,
    };
  return {
    text: say`${who} is alive, but <fault>its heartbeats did not arrive in time</fault>. It hears that <now>${now}</now>, and must obey the majority.`,
    plain,
    assumes: [votesDead],
    title,
    weight: 'key',
    focus: { ...silenceOf(who, voters, world()), counted },
    rule: mustObey,
  };
}

/** It works although others have declared it dead. */
function ofZombie({ who, detail: { epoch }, world }: AtStep<Pick<Member, 'epoch'>>): Telling | undefined {
  if (!statesIn(member, world()).some(({ id, dead }) => id !== who && includes(dead, who, epoch))) return undefined;
  const fault = say`${who} still works`;
  const voters = statusesOf(world()).find(({ process }) => process === who)?.against ?? [];
  return {
    text: say`<fault>${fault}</fault>, although it was declared dead. If another node takes over, two do the same work.`,
    despite: [supportNeeded],
    title: fault,
    weight: 'harm',
    focus: { ...silenceOf(who, voters, world()), counted: votesAgainst(who, epoch) },
  };
}

/** The heartbeats that the voters have not heard. The latest round may be younger than their votes. */
function silenceOf(from: ProcessId, to: readonly ProcessId[], world: World): FocusSpec {
  const latest = stateIn(member, world, from)?.round ?? 0;
  const where = ({ round }: { readonly round: number }) => round < latest;
  return { ...NO_MESSAGES, missing: { type: 'Heartbeat', from, to, where, words: 'no heartbeat' }, key: 'Heartbeat' };
}

function votesAgainst(process: ProcessId, epoch: number): MessageQuery {
  const where = ({ votes }: { readonly votes: readonly Member[] }) => includes(votes, process, epoch);
  return { type: 'Heartbeat', where };
}
