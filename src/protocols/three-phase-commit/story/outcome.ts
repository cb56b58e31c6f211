/** As in two-phase commit, but the databases may have decided without the coordinator. */
import { type EndedRun, type OutcomeTelling, statesIn, type World } from '../../../core/sim/define.ts';
import { databasesText, endings, isCoordinator, outcomeWith } from '../../two-phase-commit/shared.ts';
import { participant } from '../algorithm/participant.ts';
import { atomicity } from '../claims/claims.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const usual = outcomeWith(statesIn(participant, world), run);
  const { decisions, splits } = endings(run);
  const isExcused = run.verdicts.some(({ claim, holds }) => claim === atomicity.id && holds === null);
  if (splits.length > 0 && isExcused)
    return {
      ...usual,
      text: `${usual.text} Three-phase commit promises atomicity only if no live process is timed out.`,
    };
  const last = decisions.at(-1)?.detail;
  const deciders = decisions.filter(({ detail }) => detail.txn === last?.txn).map(({ process }) => process);
  if (usual.result !== 'fine' || last === undefined || deciders.some(isCoordinator)) return usual;
  const ended = `${last.outcome === 'commit' ? 'committed' : 'aborted'}${last.txn === 1 ? '' : ` transaction ${last.txn}`}`;
  return { ...usual, safe: `${databasesText([...new Set(deciders)].sort())} ${ended} without the coordinator.` };
}
