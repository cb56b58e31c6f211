/** The last sentence of a run whose work is done. Return `allowed` for damage that no claim forbids. */
import { say } from '#say';
import { count, type EndedRun, type OutcomeTelling, type World } from '../../toolkit.ts';
import { pongsIn } from './work.ts';

export function outcome(_: World, { trace }: EndedRun): OutcomeTelling {
  const pongs = pongsIn(trace).length;
  if (pongs === 0) return { result: 'open', text: 'No pong has arrived yet.' };
  return { result: 'fine', text: say`The nodes got ${count(pongs, 'pong')} for their pings.` };
}
