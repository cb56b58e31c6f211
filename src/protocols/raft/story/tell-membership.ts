/** The sentences about requests to change the cluster: carried out, needless or refused. */

import type { Words } from '#say';
import { areDown } from '#strings/work.ts';
import { isDownAtEnd, receivedSince } from '../../common/recent-history.ts';
import type { AtEvent, AtStep, EventId, OperationJob, ProcessId, Telling, Trace } from '../../toolkit.ts';
import { joined } from '../../toolkit.ts';
import { MAX_ROUNDS } from '../algorithm/extensions/membership.ts';
import { entryAt } from '../algorithm/log.ts';
import { describeCommand, type Entered, lastStep, payloadAt, REFUSAL } from '../algorithm/messages.ts';
import { configurationAt } from '../algorithm/quorum.ts';
import { FEWEST_VOTERS } from '../algorithm/state.ts';
import * as strings from '../strings.ts';
import { needsMajority } from './assumed.ts';
import { serverIn } from './cluster.ts';

export function ofConfiguration({ who, detail: { index }, world }: AtStep<Entered>): Telling {
  const state = serverIn(world(), who);
  const { voters, old } = configurationAt(state, index);
  const before = configurationAt(state, index - 1);
  const focus = { chain: 0 };
  if (old) return { text: strings.entersJoint(who, old, voters), title: strings.titleJoint, weight: 'key', focus };
  const request = describeCommand(entryAt(state.log, index)?.command ?? null);
  if (request !== null && before.old === undefined && before.voters.join() === voters.join())
    return {
      text: strings.changesNothing(request, voters, who, index),
      title: strings.titleSame,
      weight: 'key',
      focus,
    };
  return {
    text: strings.appendsConfiguration(who, index, voters),
    title: strings.titleVoters(voters.length),
    weight: before.old === undefined ? 'key' : 'turn',
    focus,
  };
}

/** The leader appends its refusal of a change. */
export function ofRefusedChange({ who, detail: { index }, past, event, world }: AtStep<Entered>): Telling {
  const state = serverIn(world(), who);
  const command = entryAt(state.log, index)?.command ?? null;
  const { length } = configurationAt(state, index).voters;
  const isRaised = command?.op === 'add' && length % 2 === 1 && needsMajority(state, 'copies');
  const majority = (length + 1) / 2;
  const refusal = joined([strings.refusesChange(who, describeCommand(command) ?? ''), whyRefused(past, event.id)]);
  return {
    text: joined([refusal, isRaised && strings.raisesMajority(majority, majority + 1)]),
    title: strings.titleChangeRefused,
    weight: 'key',
    focus: { chain: 0 },
  };
}

/** Only a transfer to a server without a vote is refused on arrival, and not through the log. */
export function ofRefusedTransfer({ who, past, event }: AtEvent<'send'>): Telling | undefined {
  const reply = payloadAt('Reply', past, event.id);
  const command = reply?.done && reply.result === false ? payloadAt('Request', past, past.cause(event.id)) : undefined;
  if (command?.op !== 'transfer') return undefined;
  return {
    text: joined([
      strings.refusesChange(who, describeCommand(command) ?? ''),
      strings.isNoVoter(command.servers?.[0] ?? ''),
    ]),
    title: strings.titleChangeRefused,
    weight: 'key',
    focus: { chain: 1 },
  };
}

/** Why a change was answered with `false`. */
export function refusalReason({ input, operation }: OperationJob, trace: Trace): Words | undefined {
  const value = `${REFUSAL}${input.op} ${Object.values(input.args ?? {})
    .flat()
    .join(',')}`;
  const past = trace.prefix(trace.countAt(operation?.return ?? 0));
  const isByLeader = (id: EventId) => past.word(past.cause(id)) !== 'AppendEntries';
  const append = lastStep('append', past, ({ id, detail }) => detail.value === value && isByLeader(id));
  if (append === undefined) return undefined;
  const hasWaited = past.kind(past.cause(append.id)) === 'timer';
  const start = hasWaited ? lastStep('catch-up', past, ({ id }) => id < append.id) : undefined;
  const down = start?.detail.learners.filter((id) => isDownAtEnd(past.prefix(append.id), id)) ?? [];
  return joined([whyRefused(past, append.id), down.length > 0 && areDown(down, down.length)]);
}

/** A change is refused on arrival if it leaves too few voters, and else at the end of a round of catching up. */
function whyRefused(past: Trace, append: EventId): Words | undefined {
  if (past.kind(past.cause(append)) !== 'timer') return strings.tooFewVoters(FEWEST_VOTERS);
  const leader: ProcessId | undefined = past.lanes[past.lane(append)];
  const start = lastStep('catch-up', past, ({ id, process }) => id < append && process === leader);
  if (start === undefined) return undefined;
  const starts = [start.id];
  for (let id = past.next('timer', start.id, append); id < append; id = past.next('timer', id + 1, append))
    if (past.lane(id) === past.lane(append) && past.word(id) === 'catchUp') starts.push(id);
  const rounds = starts.length - 1;
  if (rounds >= MAX_ROUNDS) return strings.takesTooLong(rounds);
  // A learner that has all that the leader had when the last round began has no progress to make.
  const lastRound = starts.at(-2) ?? start.id;
  const goal = lastStep('append', past, ({ id, process }) => id < lastRound && process === leader)?.detail.index ?? 1;
  const confirming = receivedSince(past.prefix(append), start.process, 'AppendEntriesReply', start.at).flatMap(
    ({ id, from }) => {
      const reply = payloadAt('AppendEntriesReply', past, id);
      return reply?.success && reply.match >= goal ? from : [];
    },
  );
  const stuck = start.detail.learners.filter((id) => !confirming.includes(id));
  return stuck.length > 0 ? strings.learnersAreStuck(stuck, stuck.length) : undefined;
}
