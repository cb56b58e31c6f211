/** A lost disk puts a protocol into states that its authors rule out. It must still run, and be told and drawn. */
import { expect, it } from 'vitest';
import { passingWorld, runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { contentOf } from '../../src/draw/scene/input/content.ts';
import { figureTitles, isScene } from '../../src/story/figure-titles.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { counter } from '../support/counter.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { protocols } from '../support/tested-protocols.ts';

const checked = counter();
const NONSENSE = /undefined|NaN|<\/|\[object/;
/** Of a crowd, only the last processes are wiped one by one. */
const MAX_SINGLY = 8;

it.each(protocols)('$id runs on after a wipe', (protocol) => {
  const runs = protocol.gallery.map(({ path }) => galleryRun(`${protocol.id}/${path}`));
  const [first, ...others] = runs;
  const { processes } = first.scenario;
  const cases = [
    { base: first, wiped: processes },
    ...processes.slice(-MAX_SINGLY).map((process) => ({ base: first, wiped: [process] })),
    ...others.map((base, index) => ({
      base,
      wiped: [base.scenario.processes[index % base.scenario.processes.length]],
    })),
  ];
  for (const [index, { base, wiped }] of cases.entries()) {
    const { scenario, trace } = base;
    if (scenario.model.process === 'crash-stop') continue;
    const at = trace.at(trace.length >> 1) + 1;
    const added = wiped.flatMap((process) => [
      ...(index % 2 === 0 ? [] : [{ kind: 'crash', process, at, until: at + 100_000 }]),
      { kind: 'wipe', process, at },
    ]);
    const run = runToEnd({ ...scenario, faults: [...scenario.faults, ...added] }, protocol);
    const name = `${scenario.title}: ${JSON.stringify(added)}`;
    expect(run.status, name).toBe('finished');
    for (const moment of moments(run, run.reached).filter((one) => one.at >= at)) {
      checked.add('moments');
      const world = passingWorld(run, moment.at);
      const scenes = figureTitles(protocol).flatMap(({ id }) =>
        isScene(protocol, id) ? [contentOf(run, world, id).scene] : [],
      );
      const facts = world.processes.map(({ snapshot }) => protocol.describe(snapshot));
      expect(JSON.stringify([moment.title, moment.text, scenes, facts]), name).not.toMatch(NONSENSE);
    }
  }
});

checked.atLeast({ moments: 200 });
