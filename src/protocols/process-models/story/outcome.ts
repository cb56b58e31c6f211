import { say } from '#say';
import { wipedAt } from '../../common/past-events.ts';
import { type OutcomeTelling, type RunSoFar, tellObstacles, type World } from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isNew } from '../algorithm/process.ts';
import { toldALie } from '../claims/claims.ts';
import * as strings from '../strings.ts';
import { keptIn, liesIn, lostAdditions, uncountedIn } from './counts.ts';

export function outcome(world: World, run: RunSoFar): OutcomeTelling {
  const { scenario, trace } = run;
  const [server = '', client = ''] = scenario.processes;
  // The claim `counted-once` tells the harm of a changed `isNew`.
  const end = { safe: strings.nothingLost, isKey: true, assumes: [isNew] };
  const isWiped = wipedAt(run, server) >= 0;
  // A disk that is lost before the first answer has no acknowledged addition on it.
  const wipesAnswers = wipedAt(run, server) >= (stepsIn('acknowledged', trace)[0]?.at ?? Infinity);
  if (lostAdditions(world, trace) > 0)
    return { ...end, result: 'allowed', text: (wipesAnswers ? strings.endWiped : strings.endLost)(server) };
  const uncounted = uncountedIn(trace);
  if (uncounted > 0) return { ...end, result: 'allowed', text: strings.endReused(client, server, uncounted) };
  if (liesIn(run) > 0) return { ...end, result: 'allowed', text: strings.endLied(server, client) };
  if (world.processes[0]?.status === 'crashed')
    return { ...end, result: 'open', text: tellObstacles(world, undefined, [server]) };
  const mayLie = scenario.model.process === 'arbitrary';
  const risk = mayLie ? { text: strings.mayLie(server, client), damage: toldALie.id } : undefined;
  if (isWiped) return { ...end, result: 'fine', risk, text: strings.nothingLost };
  const restart = stepsIn('load', trace).slice(1).at(-1);
  if (restart === undefined)
    return { ...end, result: 'fine', risk, text: strings.endCalm(server, keptIn(world).count) };
  return {
    ...end,
    result: 'fine',
    risk,
    text: strings.endRecovered(
      say`<fault>${strings.erasedMemory}</fault>`,
      say`<settled>${strings.diskKept(restart.detail.count)}</settled>`,
      server,
    ),
  };
}
