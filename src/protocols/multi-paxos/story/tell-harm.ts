/** What goes wrong when a rule is left out, with its cause. */
import {
  type ProcessId,
  statesIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../../core/sim/define.ts';
import { isSame } from '../../consensus/algorithm/ballot.ts';
import { votesFor } from '../algorithm/leader.ts';
import { commandText, isSameCommand, type Proposal, RECALLED, stepsIn } from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';
import { majorityOf, openSlots, type Server } from '../algorithm/state.ts';

export function ofSecondChoice(
  process: ProcessId,
  { slot, command, ballot }: Proposal,
  world: World,
): Telling | undefined {
  const servers = statesIn(server, world);
  const first = servers
    .map(({ chosen }) => chosen.get(slot))
    .find((one) => one && !isSameCommand(one.command, command));
  const votes = servers.filter(({ accepted }) => isSame(ballot, accepted.get(slot)?.ballot ?? null));
  if (first === undefined || votes.length !== majorityOf(servers.length)) return undefined;
  const settled = `${commandText(first.command)} was chosen for slot ${slot}`;
  const fault = `proposes ${commandText(command)}`;
  const accept = { type: 'Accept', from: ballot.process, to: process, where: (one: Proposal) => one.slot === slot };
  const promise = { type: 'Promise', where: (one: Pick<Proposal, 'ballot'>) => isSame(one.ballot, ballot) };
  return {
    text: `${settled}, but ${ballot.process} ${fault}, the first value that it saw. A majority accepts it, so two values are chosen.`,
    title: 'Two values are chosen',
    weight: 'harm',
    phrases: { settled, fault },
    focus: { chain: 0, effects: false, also: [promise, accept], fault: accept },
  };
}

export function ofOpenHole(state: Server): Telling | undefined {
  const hole = openSlots(state, state.next).find((slot) => votesFor(state, slot).length === 0);
  if (hole === undefined) return undefined;
  const fault = `leaves the hole in slot ${hole} open`;
  return {
    text: `${state.self.id}, the new leader, ${fault}. Commands are applied in order, so it cannot apply any later slot.`,
    title: 'A hole stays open',
    weight: 'harm',
    phrases: { fault },
  };
}

/** A read that shows an append which was applied twice. */
export function ofDoubledRead(
  { id, process, operation }: TraceEvent & { readonly operation: number },
  past: Trace,
): Telling | undefined {
  const { op, key } = past.asked(operation);
  if (op !== 'read') return undefined;
  const leader = past.lanes[past.from(past.cause(id))] ?? '';
  const changes = stepsIn('apply', past.prefix(past.cause(past.cause(id))), { process: leader, latest: RECALLED })
    .map(({ detail }) => detail)
    .filter(({ command }) => command?.key === key && command.op !== 'read');
  const last = changes.at(-1);
  const first = last && changes.find(({ slot, command }) => slot < last.slot && isSameCommand(command, last.command));
  if (first?.command?.op !== 'append') return undefined;
  const fault = `${process} reads ${key}=${past.answered(operation)?.result}`;
  return {
    text: `One append, ${commandText(first.command)}, arrived again and took slots ${first.slot} and ${last?.slot}. ${leader} has applied both, so ${fault}.`,
    title: 'Applied twice',
    weight: 'harm',
    phrases: { fault },
    focus: {
      chain: 1,
      effects: false,
      also: [{ type: 'Request', from: process, to: leader, until: past.at(id) - 1 }],
      fault: { type: 'Reply' },
    },
  };
}
