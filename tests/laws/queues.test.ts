/** Every protocol's figure shows a queue, and its story copes with one. */
import { expect, it } from 'vitest';
import { eventsOfKind } from '../../src/core/sim/define/work.ts';
import { passingWorld, runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { arrangeScene, withNeedsOf } from '../../src/draw/scene/forms.ts';
import { counter } from '../support/counter.ts';
import { IS_LONG } from '../support/run-count.ts';
import { SIZES, sceneOf } from '../support/scenes.ts';
import { protocols } from '../support/tested-protocols.ts';
import { scenarioOf } from './run.ts';

const checked = counter();

it.each(IS_LONG ? protocols : protocols.slice(0, 4))('$id shows the length of each queue', (protocol) => {
  const { scenario } = scenarioOf(protocol.gallery[0].text);
  const run = runToEnd({ ...scenario, model: { ...scenario.model, service: 20_000, queue: 6 } }, protocol);
  const { needs, inputAt } = sceneOf(run);
  const arrivals = eventsOfKind(run.trace, 'queued');
  for (const event of arrivals.slice(arrivals.length >> 1).slice(0, 1)) {
    const at = run.trace.at(event);
    const input = inputAt(at);
    const { labels } = arrangeScene(withNeedsOf(needs, input), SIZES.laptop)(input);
    const shown = labels.flatMap((one) => (one.label && /(?:^|queue(?: full)?: )(\d+)$/.exec(one.text)?.[1]) || []);
    checked.add('queues', shown.length);
    expect(shown.map(Number)).toEqual(passingWorld(run, at).processes.flatMap(({ queued }) => queued || []));
  }
});

checked.atLeast({ queues: 2 });
