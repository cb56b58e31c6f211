import { isUnnoticedCrash, silenceOf } from '../../common/detection.ts';
import { durationsOnly, type Incident, reasonTable, statesIn, type Tolerance } from '../../toolkit.ts';
import { detector } from '../algorithm/detector.ts';

/** By then the next heartbeat has ended the silence. */
const slackIn = ({ world, scenario }: Incident): number =>
  Math.max(...statesIn(detector, world).map(({ options }) => options.period)) + scenario.network.delay[1];

export const tolerance: Tolerance = {
  despite: ['forget-intervals', 'learn-silence'],
  reasons: reasonTable((when) => [
    when({ on: 'skew' }).tolerated(durationsOnly),
    when({ on: 'crash' })
      .and((run) => isUnnoticedCrash(run, slackIn(run)))
      .tolerated('{process} restarts before φ reaches the threshold, so no node notices the crash.'),
    when()
      .and((run) => silenceOf(run, slackIn(run)) === 'mistaken')
      .harmful('φ measures only the silence, not its cause, so it passes the threshold without a crash.'),
    when()
      .and((run) => silenceOf(run, slackIn(run)) === 'short')
      .tolerated('The next heartbeat arrives before φ reaches the threshold, so this silence causes no suspicion.'),
  ]),
};
