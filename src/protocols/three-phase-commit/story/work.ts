/** What three-phase commit is for, and what each process waits for. */
import {
  type ProcessId,
  type RunSoFar,
  stateIn,
  statesIn,
  type Wait,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { databasesText, isCoordinator, waitForVotes, waitOfClient, workWith } from '../../two-phase-commit/shared.ts';
import { coordinator } from '../algorithm/coordinator.ts';
import { participant } from '../algorithm/participant.ts';
import { elects } from '../algorithm/termination.ts';

export function work(world: World, run: RunSoFar): readonly Work[] {
  return workWith(statesIn(participant, world), world, run);
}

export function waitsFor(who: ProcessId, world: World, run: RunSoFar): Wait | undefined {
  const state = stateIn(coordinator, world, who) ?? stateIn(participant, world, who);
  if (state === undefined) return waitOfClient(who, world, run);
  const { txn, awaited, others } = state;
  const role = world.processes.find(({ id }) => id === who)?.snapshot.value;
  if ('prepared' in state && state.prepared && !elects(state))
    return {
      text: `${who} voted yes and needs a decision. In this run no database may take over.`,
      needs: others.filter(isCoordinator),
    };
  if (role === 'recovering')
    return {
      text: `${who} has restarted, and must learn from the others how transaction ${txn} ended.`,
      needs: others,
    };
  if (role === 'asking')
    return { text: `${who} has taken over, and waits for the state of ${databasesText(awaited)}.`, needs: awaited };
  if (role === 'precommitting' && awaited.length === 0) return { text: `${who} has every ack, but has not committed.` };
  if (role === 'precommitting')
    return { text: `${who} waits for ${databasesText(awaited)} to acknowledge the precommit.`, needs: awaited };
  if ('current' in state) return waitForVotes(who, state);
  if (state.prepared === null) return undefined;
  return { text: `${who} voted yes on transaction ${txn}, and waits for ${state.leader}.`, needs: [state.leader] };
}
