/** Which silences keep φ below its threshold. */
import { say } from '#say';
import { durationsOnly, harmful, statesIn, type Tolerance } from '../../../core/sim/define.ts';
import { isUnnoticedCrash, silenceOf } from '../../common/detection.ts';
import { detector } from '../algorithm/detector.ts';

export const tolerance: Tolerance = {
  despite: ['forget-intervals', 'learn-silence'],
  ofClock: durationsOnly,
  ofFault(fault, run) {
    // By then the next heartbeat has ended the silence.
    const slack =
      Math.max(...statesIn(detector, run.world).map(({ options }) => options.period)) + run.scenario.network.delay[1];
    if (fault.kind === 'crash')
      return (
        isUnnoticedCrash(fault, run, slack) &&
        say`${fault.process} restarts before φ reaches the threshold, so no node notices the crash.`
      );
    const silence = silenceOf(fault, run, slack);
    if (silence === 'mistaken')
      return harmful('φ measures only the silence, not its cause, so it passes the threshold without a crash.');
    return (
      silence === 'short' &&
      'The next heartbeat arrives before φ reaches the threshold, so this silence causes no suspicion.'
    );
  },
};
