/** Why the client suspects the server, or does not. */
import { say } from '#say';
import { inMs } from '../../../core/base/words.ts';
import { harmful, type Tolerance } from '../../../core/sim/define.ts';
import { opinionsOf, silenceOf } from '../../common/detection.ts';
import { limitsIn } from '../figures/round-trips.ts';

export const tolerance: Tolerance = {
  despite: ['forget-the-way-back', 'unbounded-pause'],
  ofFault(fault, run) {
    const [client, server] = run.scenario.processes;
    if (fault.kind === 'crash' && fault.process === client)
      return say`While ${client} is down it sends no request, so it cannot suspect ${server} wrongly.`;
    if (fault.kind === 'crash' && fault.process === server) {
      const isNoticed = opinionsOf(run).some(
        ({ subject, state, from, after }) =>
          subject === server && state === 'late' && from === fault.at && after === 'down',
      );
      if (isNoticed)
        return say`${server} really is down when the timeout runs out, so ${client} is right to suspect it.`;
    }
    const { timeout } = limitsIn(run.world);
    const silence = silenceOf(fault, run, timeout + 1);
    if (fault.kind !== 'delay' && fault.kind !== 'pause')
      return harmful(
        silence === 'mistaken' ? say`To ${client}, a lost message looks the same as a crash of ${server}.` : undefined,
      );
    return (
      silence === 'short' &&
      say`No reply misses the timeout of ${inMs(timeout, 0)} in that time, so ${client} suspects nothing.`
    );
  },
};
