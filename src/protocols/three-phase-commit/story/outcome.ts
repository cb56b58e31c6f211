/** As in two-phase commit, but the databases may have decided without the coordinator. */
import { say } from '#say';
import { type EndedRun, type OutcomeTelling, type Risk, statesIn, type World } from '../../toolkit.ts';
import { databasesText, endings, isCoordinator, outcomeWith } from '../../two-phase-commit/shared.ts';
import { coordinator } from '../algorithm/coordinator.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { participant } from '../algorithm/participant.ts';
import { atomicity, splitDecision, wrongSuspicion } from '../claims/claims.ts';

const PREMISE = say`Three-phase commit promises atomicity only if no live process is timed out`;

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const usual = outcomeWith(statesIn(participant, world), run);
  const { decisions, splits } = endings(run);
  const isExcused = run.verdicts.some(({ claim, holds }) => claim === atomicity.id && holds === null);
  if (splits.length > 0 && isExcused) {
    const risk = { text: say`${PREMISE}.`, damage: splitDecision.id };
    return { ...usual, text: say`${usual.text} ${risk.text}`, risk };
  }
  if (usual.result !== 'fine') return usual;
  // After a no, nobody can commit.
  const maySplit = statesIn(participant, world).every(({ options }) => options.vote === 'yes');
  const risk = maySplit ? (suspicionRisk(run) ?? timeoutRisk(world, run)) : undefined;
  const last = decisions.at(-1)?.detail;
  const deciders = decisions.filter(({ detail }) => detail.txn === last?.txn).map(({ process }) => process);
  if (last === undefined || deciders.some(isCoordinator)) return { ...usual, risk };
  const ended = say`${last.outcome === 'commit' ? 'committed' : 'aborted'}${last.txn === 1 ? '' : say` transaction ${last.txn}`}`;
  return {
    ...usual,
    risk,
    safe: say`${databasesText([...new Set(deciders)].sort())} ${ended} without the coordinator.`,
  };
}

function suspicionRisk({ matches, trace }: EndedRun): Risk | undefined {
  const wrong = new Set(matches.flatMap(({ situation, events }) => (situation === wrongSuspicion.id ? events : [])));
  const step = stepsIn('suspect', trace).find(({ id }) => wrong.has(id));
  return (
    step && {
      text: say`${PREMISE}, but ${step.process} timed out on ${step.detail.process}.`,
      damage: splitDecision.id,
    }
  );
}

function timeoutRisk(world: World, { scenario }: EndedRun): Risk | undefined {
  const [, delay] = scenario.network.delay;
  const databases = statesIn(participant, world).map(({ options }) => options);
  const replyTimeouts = [...statesIn(coordinator, world), ...statesIn(participant, world)].map(
    ({ options }) => options.replyTimeout,
  );
  const short =
    Math.min(...replyTimeouts) < 2 * delay
      ? say`The reply timeout is shorter than the slowest round trip`
      : databases.some(({ coordinatorTimeout }) => coordinatorTimeout < Math.max(...replyTimeouts) + delay) &&
        say`The databases may time out while the coordinator still waits for a reply`;
  return short ? { text: say`${short}, so a decision can split.`, damage: splitDecision.id } : undefined;
}
