/** Which silences a timeout allows. */

import { isUnnoticedCrash, silenceOf } from '../../common/detection.ts';
import { type Incident, reasonTable, statesIn, type Tolerance } from '../../toolkit.ts';
import { detector } from '../algorithm/detector.ts';
import * as strings from '../strings.ts';

const slackIn = ({ world }: Incident): number => Math.max(...statesIn(detector, world).map(({ timeout }) => timeout));

export const tolerance: Tolerance = {
  despite: ['never-trust-again', 'old-deadline'],
  reasons: reasonTable((when) => [
    when({ on: 'crash' })
      .and((run) => isUnnoticedCrash(run, slackIn(run)))
      .tolerated(({ process }) => strings.quickRestart(process)),
    when()
      .and((run) => run.hit('CrashNotice').length === 0 && silenceOf(run, slackIn(run)) === 'short')
      .tolerated(strings.shortSilence),
  ]),
};
