/** What Multi-Paxos promises, and the moments at which it differs from a simple log. */

import { ballotText } from '../../consensus/algorithm/ballot.ts';
import type { Claim, EventId, ProcessId, Step } from '../../toolkit.ts';
import { broken, linearizabilityMonitor, PersistentMap, situationAt, stateOf } from '../../toolkit.ts';
import { votesFor } from '../algorithm/leader.ts';
import { commandText, type Entry, isSameCommand, steps } from '../algorithm/messages.ts';
import { SESSIONS_SOURCE, SOURCE } from '../algorithm/options.ts';
import { server } from '../algorithm/server.ts';
import { majorityOf, openSlots } from '../algorithm/state.ts';

interface Choices {
  /** By slot, ballot and command: the servers that have accepted. */
  readonly votes: PersistentMap<readonly ProcessId[]>;
  /** By slot: the first value that was chosen. */
  readonly chosen: PersistentMap<Pick<Entry, 'command'> & { readonly event: EventId }>;
}

/** A value is chosen when a majority has accepted it in one ballot, even if no server learns that. */
export const oneValueASlot: Claim<Choices, Step<typeof steps, 'accept' | 'learn'>> = {
  id: 'one-value-a-slot',
  claim: 'At most one value is chosen for each slot, and servers learn only that value.',
  source: `${SOURCE}, §2.1, §3`,
  on: ['accept', 'learn'],
  start: { votes: PersistentMap.empty(), chosen: PersistentMap.empty() },
  observe(memory, world, { id, process, name, detail }) {
    const { slot, command } = detail;
    const first = memory.chosen.get(String(slot));
    if (first !== undefined && isSameCommand(first.command, command)) return [memory, undefined];
    if (name === 'learn') {
      const message = `${process} learns ${commandText(command)} for slot ${slot}, but another value or none was chosen.`;
      return [memory, broken([id], message)];
    }
    const key = `${slot} ${ballotText(detail.ballot)} ${command?.client}/${command?.request}`;
    const voters = [...new Set([...(memory.votes.get(key) ?? []), process])].sort();
    const [votes, { chosen }] = [memory.votes.set(key, voters), memory];
    if (voters.length < majorityOf(world.processes.length)) return [{ votes, chosen }, undefined];
    if (first === undefined) return [{ votes, chosen: chosen.set(String(slot), { command, event: id }) }, undefined];
    const message = `Two values are chosen for slot ${slot}: first ${commandText(first.command)}, now ${commandText(command)}.`;
    return [{ votes, chosen }, broken([first.event, id], message)];
  },
};

export const holesFilled: Claim<null, Step<typeof steps, 'lead'>> = {
  id: 'holes-filled',
  claim: 'A new leader proposes a value for every hole in its log.',
  source: `${SOURCE}, §3`,
  on: ['lead'],
  start: null,
  observe(_, world, { id, process, detail }) {
    const state = stateOf(server, world.snapshotOf(process));
    const hole = state && openSlots(state, detail.next).find((slot) => votesFor(state, slot).length === 0);
    if (hole === undefined) return [null, undefined];
    return [null, broken([id], `${process} proposes nothing for slot ${hole}, so it cannot apply any later slot.`)];
  },
};

export const linearizable = linearizabilityMonitor(`Herlihy, Wing 1990; ${SESSIONS_SOURCE}`);

export const situations = [
  situationAt(steps, 'propose', {
    id: 'value-taken-over',
    title: 'A new leader proposes a value from an earlier ballot',
    when: ({ reason }) => reason === 'reported',
  }),
  situationAt(steps, 'propose', {
    id: 'no-op',
    title: 'A new leader fills a hole with a no-op',
    when: ({ reason }) => reason === 'hole',
  }),
  situationAt(steps, 'skip', { id: 'retry-skipped', title: 'A server skips a repeated or outdated command' }),
];
