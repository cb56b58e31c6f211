import { say, type Words } from '#say';
import { falseSuspicions, longestDetection, opinionsOf, unnoticedOutcome } from '../../common/detection.ts';
import { count, type EndedRun, inMs, listOf, type OutcomeTelling, type World } from '../../toolkit.ts';
import { ignoresSilence, suspects, windowSize } from '../algorithm/detector.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  if (run.verdicts.some(({ holds }) => holds === false)) return undefined;
  const wrong = falseSuspicions(run.trace).length;
  const down = world.processes.filter(({ status }) => status === 'crashed').map(({ id }) => id);
  const opinions = opinionsOf(run);
  const unnoticed = unnoticedOutcome(opinions);
  const isNoticed = down.length > 0 && down.length < world.processes.length && unnoticed === undefined;
  const crashes = down.length === 1 ? say`The crash of ${down[0]} is` : say`The crashes of ${listOf(down)} are`;
  const noticed = (unnoticed ? undefined : tellDetection(opinions)) ?? (isNoticed ? say`${crashes} noticed. ` : '');
  const safe = 'There was no false suspicion.';
  if (wrong === 0)
    return (
      unnoticed ?? {
        result: 'fine',
        title: 'No false suspicion',
        text: say`${noticed}There was no false suspicion.`,
        safe,
      }
    );
  const plain = say`${noticed}There ${wrong === 1 ? 'was' : 'were'} ${count(wrong, 'false suspicion')}.`;
  return {
    result: 'allowed',
    title: count(wrong, 'false suspicion'),
    text: say`${plain} A threshold allows that: a long silence looks like a crash.`,
    assumes: [suspects, windowSize, ignoresSilence],
    plain,
  };
}

function tellDetection(opinions: ReturnType<typeof opinionsOf>): Words | undefined {
  const delay = longestDetection(opinions);
  const [first, second] = opinions.filter(({ state }) => state === 'late');
  if (delay === undefined || first === undefined) return undefined;
  return second === undefined
    ? say`${first.observer} noticed the crash of ${first.subject} after ${inMs(delay, 0)}. `
    : say`Noticing a crash took up to ${inMs(delay, 0)}. `;
}
