import { opinionsOf, silenceOf } from '../../common/detection.ts';
import { type Incident, inMs, reasonTable, type Tolerance } from '../../toolkit.ts';
import { limitsIn } from '../figures/round-trips.ts';

const silenceIn = (run: Incident) => silenceOf(run, limitsIn(run.world).timeout + 1);

export const tolerance: Tolerance = {
  despite: ['forget-the-way-back', 'unbounded-pause'],
  reasons: reasonTable((when) => [
    { names: { client: ({ scenario }) => scenario.processes[0], server: ({ scenario }) => scenario.processes[1] } },
    { names: { timeout: ({ world }) => inMs(limitsIn(world).timeout, 0) } },
    when({ on: 'crash', process: 0 }).tolerated(
      'While {client} is down it sends no request, so it cannot suspect {server} wrongly.',
    ),
    when({ on: 'crash', process: 1 })
      .and((run) =>
        opinionsOf(run).some(({ state, from, after }) => state === 'late' && from === run.at && after === 'down'),
      )
      .tolerated('{server} really is down when the timeout runs out, so {client} is right to suspect it.'),
    when({ on: 'loss' })
      .and((run) => silenceIn(run) === 'mistaken')
      .harmful('To {client}, a lost message looks the same as a crash of {server}.'),
    when({ on: ['delay', 'pause'] })
      .and((run) => silenceIn(run) === 'short')
      .tolerated('No reply misses the timeout of {timeout} in that time, so {client} suspects nothing.'),
  ]),
};
