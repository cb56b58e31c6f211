/** What two-phase commit is for, and what each process waits for. */
import { count } from '../../../core/base/words.ts';
import {
  type OutcomeTelling,
  type ProcessId,
  type RunSoFar,
  stateIn,
  stateOf,
  type Wait,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { coordinator } from '../algorithm/coordinator.ts';
import type { NamedDatabase } from '../algorithm/database.ts';
import { type Participant, participant } from '../algorithm/participant.ts';
import { lostCommits, outcomeWith, waitForVotes, waitOfClient, workWith } from './commit-work.ts';
import { databasesText } from './tell-shared.ts';

export function work(world: World, run: RunSoFar): readonly Work[] {
  const databases = databasesIn(world);
  const usual = workWith(databases, world, run);
  if (run.scenario.rules === undefined) return usual;
  // A lost commit breaks no claim, and under a changed rule `outcome` is not there to tell of it.
  const records: Work = {
    id: 'records',
    jobs: lostCommits(databases, run.trace),
    tell: ({ abandoned }) => `A write is missing in ${count(abandoned, 'database')}.`,
    wait: 'The wait for a write',
  };
  return [records, ...usual];
}

export function outcome(world: World, run: RunSoFar): OutcomeTelling {
  return outcomeWith(databasesIn(world), run);
}

export function waitsFor(who: ProcessId, world: World, run: RunSoFar): Wait | undefined {
  const database = stateIn(participant, world, who);
  if (database?.prepared)
    return {
      text: `${who} voted yes on transaction ${database.prepared.txn}, so it must wait for the decision.`,
      needs: informants(database, world),
    };
  const state = stateIn(coordinator, world, who);
  if (state === undefined) return waitOfClient(who, world, run);
  const [open] = state.unconfirmed;
  return (
    waitForVotes(who, state) ??
    (open && {
      text: `${who} waits for ${databasesText(open.by)} to confirm the commit of transaction ${open.txn}.`,
      needs: open.by,
    })
  );
}

/** The processes that it asks, without those that are in the same doubt. */
function informants({ coordinator, others, options, prepared }: Participant, world: World): readonly ProcessId[] {
  const peers = options.termination === 'cooperative' ? others : [];
  return [coordinator, ...peers.filter((id) => stateIn(participant, world, id)?.prepared?.txn !== prepared?.txn)];
}

export function databasesIn(world: World): readonly NamedDatabase[] {
  return world.processes.flatMap(({ id, snapshot }) => {
    const state = stateOf(participant, snapshot);
    return state === undefined ? [] : { ...state, id };
  });
}
