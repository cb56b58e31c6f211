/** What the servers are for, how a run ends, and what its processes wait for. */

import { lastLeader, nobody, noLeader } from '#strings/cluster.ts';
import { count } from '../../../core/base/words.ts';
import {
  type Measure,
  type OutcomeTelling,
  operationWork,
  type ProcessId,
  type RunSoFar,
  stateIn,
  statesIn,
  type Trace,
  type Wait,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { hasWipe } from '../../common/has-wipe.ts';
import { type Cluster, clusterWait, leaderWork, roleIn, workingLeader } from '../../common/leader.ts';
import { compareBallots } from '../../consensus/algorithm/ballot.ts';
import { votesFor } from '../algorithm/leader.ts';
import { commandText, stepsIn } from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';
import { majorityOf, openSlots } from '../algorithm/state.ts';

const NO_BALLOT = { round: 0, process: '' };

export function clusterOf(world: World): Cluster {
  const states = statesIn(server, world).sort((a, b) =>
    compareBallots(b.promised ?? NO_BALLOT, a.promised ?? NO_BALLOT),
  );
  const servers = states.map(({ self }) => self.id);
  return { world, servers, groupsOf: () => [servers] };
}

export function work(world: World, run: RunSoFar): readonly Work[] {
  return [...operationWork(run), leaderWork(clusterOf(world), run)];
}

export function outcome(world: World, { scenario, trace }: RunSoFar): OutcomeTelling {
  const safe = 'No slot has two chosen values.';
  const leader = workingLeader(clusterOf(world));
  if (leader === undefined) return { result: 'open', text: noLeader, safe };
  if (trace.operations.length === 0)
    return { result: 'fine', text: `${leader} leads. No client sent a command.`, safe };
  const slots = Math.max(0, ...statesIn(server, world).map(({ applied }) => applied));
  const lost = hasWipe(scenario.faults) && stepsIn('apply', trace).find(({ detail }) => detail.slot > slots);
  if (lost)
    return {
      result: 'harm',
      text: `A disk was lost. Slot ${lost.detail.slot} had been applied, and is now in no server’s state.`,
    };
  const leaders = stepsIn('lead', trace).length;
  const settled = 'Every command is answered, and no slot has two chosen values.';
  const text = `${settled} Phase 1 was completed ${leaders === 1 ? 'once' : `${leaders} times`} for ${count(slots, 'slot')}.`;
  return { result: 'fine', title: 'One log', text, safe, phrases: { settled } };
}

function disputedSlots(trace: Trace): readonly number[] {
  const learned = stepsIn('learn', trace).map(({ detail }) => [detail.slot, commandText(detail.command)] as const);
  const last = new Map(learned);
  return [...new Set(learned.flatMap(([slot, value]) => (last.get(slot) === value ? [] : slot)))];
}

export function measures(world: World, { trace }: RunSoFar): readonly Measure[] {
  const harm = (name: string, value: number): Measure => ({ name, text: String(value), cost: { value, kind: 'harm' } });
  const writes = new Map(
    stepsIn('apply', trace).flatMap(({ detail: { slot, command } }) =>
      command && command.op !== 'read' ? [[slot, `${command.client} ${command.request}`] as const] : [],
    ),
  );
  return [
    harm('The number of slots with two values', disputedSlots(trace).length),
    harm('The number of times that a write is applied again', writes.size - new Set(writes.values()).size),
    { name: lastLeader, text: workingLeader(clusterOf(world)) ?? nobody },
  ];
}

export function waitsFor(process: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  return clusterWait(clusterOf(world), process, trace, (id) => {
    const state = stateIn(server, world, id);
    if (state === undefined) return undefined;
    const { peers } = state.self;
    const has = (answers: readonly ProcessId[], what: string): Wait => ({
      text: `${id} has ${answers.length} of the ${majorityOf(peers.length + 1)} ${what}.`,
      needs: peers.filter((peer) => !answers.includes(peer)),
    });
    if (roleIn(world, id) === 'candidate')
      return has(
        state.promises.map(({ from }) => from),
        'promises that it needs',
      );
    const [slot] = openSlots(state, state.next);
    if (slot === undefined) return undefined;
    const votes = votesFor(state, slot);
    return votes.length > 0
      ? has(votes, `acceptances that slot ${slot} needs`)
      : { text: `${id} has proposed nothing for slot ${slot}, and cannot apply later slots before it.` };
  });
}
