/** The chart of one breaker: that of the selected server, or else the one that changed last. */
import type { Block, DiagramView } from '../../toolkit.ts';
import { arrangeChart, FONTS, LINE, paragraph, present, withNames } from '../../toolkit.ts';
import { balancerIn } from '../algorithm/balancer.ts';
import { breakerChart, snapshotOf } from '../algorithm/breaker.ts';
import { BALANCER } from '../algorithm/cast.ts';
import { stepsIn } from '../algorithm/messages.ts';

function drawBreaker(view: DiagramView): readonly Block[] {
  const { world, trace, selection, width, height } = view;
  const { backends } = balancerIn(world);
  const [latest] = stepsIn('breaker', trace, { events: world.events, latest: 1 });
  const selected = backends.find(({ server }) => selection?.kind === 'process' && selection.process === server);
  const changed = backends.find(({ server }) => server === latest?.detail.server);
  const { server, breaker } = present(selected ?? changed ?? backends[0], 'server');
  const owner = present(world.processes[trace.lanes.indexOf(BALANCER)], 'balancer');
  // A breaker is no process, so it is drawn in the place of its balancer.
  const protocol = { ...view.protocol, machineOf: () => breakerChart };
  const draw = arrangeChart({ ...view, protocol }, BALANCER, { width, height: height - 2 * LINE });
  const chart = draw({ ...owner, snapshot: snapshotOf(breaker), lastEvent: undefined }, world.at);
  const heading = withNames(view, chart.note || `The breaker for ${server} is ${breaker.phase}.`);
  return [paragraph(heading, width, 'ink', FONTS.name), { ...chart, words: 'A breaker is closed, open or half-open.' }];
}

export const diagrams = { breaker: drawBreaker };
