/** What three-phase commit is for, and what each process waits for. */
import { say } from '#say';
import { type ProcessId, type RunSoFar, stateIn, statesIn, type Wait, type Work, type World } from '../../toolkit.ts';
import {
  databasesText,
  endings,
  isCoordinator,
  waitForVotes,
  waitOfClient,
  workWith,
} from '../../two-phase-commit/shared.ts';
import { coordinator } from '../algorithm/coordinator.ts';
import { lastStep } from '../algorithm/messages.ts';
import { participant } from '../algorithm/participant.ts';
import { elects } from '../algorithm/termination.ts';

export function work(world: World, run: RunSoFar): readonly Work[] {
  return workWith(statesIn(participant, world), world, run);
}

export function waitsFor(who: ProcessId, world: World, run: RunSoFar): Wait | undefined {
  const state = stateIn(coordinator, world, who) ?? stateIn(participant, world, who);
  if (state === undefined) return waitAfterTakeOver(who, world, run);
  const { txn, awaited, others } = state;
  const role = world.processes.find(({ id }) => id === who)?.snapshot.value;
  if ('prepared' in state && state.prepared && !elects(state))
    return {
      text: say`${who} voted yes and needs a decision. In this run no database may take over.`,
      needs: others.filter(isCoordinator),
    };
  if (role === 'recovering')
    return {
      text: say`${who} has restarted, and must learn from the others how transaction ${txn} ended.`,
      needs: others,
    };
  if (role === 'asking')
    return { text: say`${who} has taken over, and waits for the state of ${databasesText(awaited)}.`, needs: awaited };
  if (role === 'precommitting' && awaited.length === 0)
    return { text: say`${who} has every ack, but has not committed.` };
  if (role === 'precommitting')
    return { text: say`${who} waits for ${databasesText(awaited)} to acknowledge the precommit.`, needs: awaited };
  if ('current' in state) return waitForVotes(who, state);
  if (state.prepared === null) return undefined;
  return { text: say`${who} voted yes on transaction ${txn}, and waits for ${state.leader}.`, needs: [state.leader] };
}

/** A new coordinator ends the transaction, but does not know the client. */
function waitAfterTakeOver(who: ProcessId, world: World, run: RunSoFar): Wait | undefined {
  const wait = waitOfClient(who, world, run);
  const txn = lastStep('take-over', run.trace)?.detail.txn;
  if (wait === undefined || txn === undefined) return wait;
  const { decisions, splits } = endings(run);
  const ends = decisions.filter(({ detail }) => detail.txn === txn);
  const [end] = ends;
  if (end === undefined || splits.includes(txn) || ends.some(({ process }) => isCoordinator(process))) return wait;
  const deciders = databasesText([...new Set(ends.map(({ process }) => process))].sort());
  const ended = end.detail.outcome === 'commit' ? 'committed' : 'aborted';
  return { ...wait, text: say`${deciders} ${ended} without the coordinator, but only it can answer ${who}.` };
}
