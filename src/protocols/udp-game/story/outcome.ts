/** Whether the game went on, or stalled for a player. */
import { say } from '#say';
import type { EndedRun, OutcomeTelling, Risk, Trace, World } from '../../toolkit.ts';
import { count, eventsOfKind, inMs, joined } from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isNewer } from '../algorithm/player.ts';
import { heldUp } from '../claims/claims.ts';
import { oldestPictures, stallTime } from './pictures.ts';

const OVER_A_STREAM: Risk = {
  text: 'Over a reliable stream, a lost snapshot holds up all later ones, so a few losses can stall the game.',
  damage: heldUp.id,
};

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  if (run.verdicts.some(({ holds, type }) => holds === false && type === 'safety')) return undefined;
  const [worst] = oldestPictures(world, run).toSorted((a, b) => b.age - a.age);
  if (!worst?.age) return { result: 'open', text: 'No player has seen a snapshot yet.' };
  const age = inMs(worst.age, 0);
  if (worst.age > stallTime(world))
    return {
      result: 'allowed',
      title: 'The game stalled',
      text: say`The game stalled for ${worst.id}: its picture was up to ${age} old.`,
    };
  const isInOrder =
    !run.trace.streams && run.scenario.faults.length === 0 && stepsIn('late', run.trace, { latest: 1 }).length === 0;
  const fresh = say`With ${count(lossesIn(run.trace), 'snapshot')} lost on the way, no picture was ever more than ${age} old.`;
  return {
    result: 'fine',
    title: 'The game went on',
    assumes: [isNewer],
    plain: fresh,
    text: joined([fresh, isInOrder && 'No snapshot overtook another.']),
    risk: run.trace.streams ? OVER_A_STREAM : undefined,
  };
}

/** The snapshots of which a transmission was lost on the way. */
function lossesIn(trace: Trace): number {
  const sends = eventsOfKind(trace, 'lost')
    .filter((id) => trace.word(id) !== 'crashed')
    .map((id) => trace.cause(id));
  return new Set(sends.filter((send) => trace.word(send) === 'Snapshot')).size;
}
