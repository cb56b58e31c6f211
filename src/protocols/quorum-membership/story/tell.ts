/** The sentence of the moment: who is silent, who votes, and what the accused may still do. */

import { inMs } from '../../../core/base/words.ts';
import {
  type FocusSpec,
  type MessageQuery,
  type ProcessId,
  type Scenario,
  stateIn,
  statesIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../../core/sim/define.ts';
import { hasJustResumed, receivedSince } from '../../common/past-events.ts';

import { member } from '../algorithm/machine.ts';
import { detailOf, includes, type Member, stepsIn } from '../algorithm/messages.ts';
import { supporters } from '../algorithm/state.ts';
import { statusesOf } from './opinions.ts';

const NO_MESSAGES = { chain: 0, effects: false };

export function tell(event: TraceEvent, world: () => World, _: Scenario, past: Trace): Telling | undefined {
  const { process } = event;
  if (event.kind !== 'step' || process === undefined) return undefined;
  if (event.name === 'role')
    return ofRole(process, String(event.detail.role), Number(event.detail.epoch), world(), past);
  const vote = detailOf('vote', event);
  if (vote !== undefined) return ofVote(process, vote.dead, world(), past);
  const declared = detailOf('declare', event);
  // A process that declares itself dead changes its role, which is told.
  if (declared !== undefined) return declared.dead === process ? undefined : ofDeclaration(process, declared, world());
  const act = detailOf('act', event);
  return act === undefined ? undefined : ofZombie(process, act.epoch, world());
}

/** The heartbeats that the voters have not heard. The latest round may be younger than their votes. */
function silenceOf(from: ProcessId, to: readonly ProcessId[], world: World): FocusSpec {
  const latest = stateIn(member, world, from)?.round ?? 0;
  const where = ({ round }: { readonly round: number }) => round < latest;
  return { ...NO_MESSAGES, missing: { type: 'Heartbeat', from, to, where, words: 'no heartbeat' } };
}

function votesAgainst(process: ProcessId, epoch: number): MessageQuery {
  return {
    type: 'Heartbeat',
    where: ({ votes }: { readonly votes: readonly Member[] }) => includes(votes, process, epoch),
  };
}

function ofVote(voter: ProcessId, dead: ProcessId, world: World, past: Trace): Telling {
  const { options, needed = 0, declaresAlone = false } = stateIn(member, world, voter) ?? {};
  const rule = declaresAlone
    ? 'and here one vote is enough'
    : `but one vote is not enough: a majority of ${needed} must agree`;
  const timeout = options?.timeout ?? 0;
  // It ignores the heartbeats of a node that others have declared dead.
  const hasSome = receivedSince(past, voter, 'Heartbeat', world.at - timeout + 1).some(({ from }) => from === dead);
  const fault = `has ${hasSome ? 'accepted' : 'had'} no heartbeat from ${dead}`;
  const now = `votes ${dead} dead`;
  return {
    text: `${voter} ${fault} for ${inMs(timeout, 0)}${hasSome || world.at < timeout ? ' by its own clock' : ''}. It ${now}, ${rule}.`,
    title: `A vote against ${dead}`,
    weight: 'key',
    phrases: { fault, now },
    focus: { ...silenceOf(dead, [voter], world), effects: true, key: 'Heartbeat' },
  };
}

interface Declaration {
  readonly dead: ProcessId;
  readonly epoch: number;
  readonly voters: readonly ProcessId[];
}

function ofDeclaration(process: ProcessId, { dead, epoch, voters }: Declaration, world: World): Telling {
  const size = statesIn(member, world).length;
  const isMajority = 2 * voters.length > size;
  const now = `${voters.length} of ${size} votes`;
  const fault = `declares ${dead} dead`;
  const { length: against = 0 } = statusesOf(world).find((one) => one.process === process)?.against ?? [];
  const contrast =
    isMajority && against > 1 && 2 * against <= size
      ? ` The ${against} votes against ${process} are too few to declare it dead.`
      : '';
  return {
    text: `${process} counts ${now} against ${dead}. That is ${isMajority ? 'a majority, so' : 'not a majority, but'} it ${fault}.${contrast}`,
    title: `${dead} is voted out`,
    weight: isMajority ? 'key' : 'harm',
    phrases: { now, fault },
    focus: {
      ...silenceOf(
        dead,
        voters.filter((id) => id === process),
        world,
      ),
      counted: votesAgainst(dead, epoch),
      key: 'Heartbeat',
    },
  };
}

function ofRole(process: ProcessId, role: string, epoch: number, world: World, past: Trace): Telling | undefined {
  if (role === 'rejoining') return ofObeying(process, epoch - 1, world, past);
  if (role === 'member') {
    const state = stateIn(member, world, process);
    const { monotonic = 0 } = world.processes.find(({ id }) => id === process)?.clock ?? {};
    if (state === undefined || supporters(state, monotonic).length < state.needed) return undefined;
    const before = stepsIn('act', past, { process, latest: 1 }).find(({ at }) => at < world.at)?.detail.epoch;
    const settled = `A majority hears ${process}`;
    const again = before === epoch ? ' again' : ' again, as a new member';
    return {
      text: `${settled}, counting itself. So it may work${before === undefined ? '' : again}.`,
      title: before === undefined ? 'A majority answers' : `${process} is back`,
      phrases: { settled },
      focus: { chain: 2, effects: false, settled: { type: 'HeartbeatAck' } },
    };
  }
  if (world.at === 0)
    return {
      text: 'Each node sends heartbeats. It may work only while a majority answers them.',
      title: 'The rule',
      weight: 'detail',
      focus: NO_MESSAGES,
    };
  if (stateIn(member, world, process)?.trustsItself) return undefined;
  const fault = `${process} has no recent answers from a majority`;
  return {
    text: `${fault}. It is healthy, but it must not work.`,
    title: `${process} may not work`,
    phrases: { fault },
    focus: { ...NO_MESSAGES, also: [{ type: 'Heartbeat', from: process }] },
  };
}

function ofObeying(process: ProcessId, epoch: number, world: World, past: Trace): Telling {
  const { votesOf = {}, peers = [], dead = [] } = stateIn(member, world, process) ?? {};
  const voters = peers.filter((peer) => includes(votesOf[peer] ?? [], process, epoch));
  const title = `${process} obeys`;
  if (2 * voters.length <= peers.length + 1)
    return {
      text: `${process} learns that ${includes(dead, process, epoch) ? 'it was declared dead' : 'too many vote against it to leave it a majority'}. It obeys, and asks to join again.`,
      title,
      focus: { chain: 1, effects: false },
    };
  const now = `${voters.length} of ${peers.length + 1} nodes vote it dead`;
  if (hasJustResumed(past, process))
    return {
      text: `${process} was paused, so it sent no heartbeats. It wakes up and hears that ${now}. It must obey the majority and stop.`,
      title,
      weight: 'key',
      phrases: { fault: `${process} was paused`, now },
      focus: { ...NO_MESSAGES, counted: votesAgainst(process, epoch) },
      covers: (one) => one.kind === 'pause' && one.process === process,
    };
  const fault = 'its heartbeats did not arrive in time';
  return {
    text: `${process} is alive, but ${fault}. It hears that ${now}, and must obey the majority.`,
    title,
    weight: 'key',
    phrases: { fault, now },
    focus: { ...silenceOf(process, voters, world), counted: votesAgainst(process, epoch), key: 'Heartbeat' },
  };
}

/** It works although others have declared it dead. */
function ofZombie(process: ProcessId, epoch: number, world: World): Telling | undefined {
  if (!statesIn(member, world).some(({ id, dead }) => id !== process && includes(dead, process, epoch)))
    return undefined;
  const fault = `${process} still works`;
  const voters = statusesOf(world).find((one) => one.process === process)?.against ?? [];
  return {
    text: `${fault}, although it was declared dead. If another node takes over, two do the same work.`,
    title: fault,
    weight: 'harm',
    phrases: { fault },
    focus: { ...silenceOf(process, voters, world), counted: votesAgainst(process, epoch), key: 'Heartbeat' },
  };
}
