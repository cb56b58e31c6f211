/** Code of one's own is told in moments, and can draw every form. */
import { expect, it } from 'vitest';
import { TEMPLATES } from '../../src/app/document/catalog/templates/templates.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import { worldAt } from '../../src/core/sim/engine/simulation.ts';
import { contentOf } from '../../src/draw/scene/input/content.ts';
import { plainText, sentenceParts } from '../../src/draw/sentence.ts';
import { focusOf } from '../../src/story/moments/focus.ts';
import { keyMoment, moments } from '../../src/story/moments/moments.ts';
import { withNames } from '../../src/story/names.ts';
import { defectsOf, momentTimes, SIZES } from '../support/scenes.ts';
import { run, runModule } from './run-code.ts';

it.each(Object.entries(TEMPLATES))('sentence, title and focus agree in the template %s', async (_, { text }) => {
  const simulation = await run(text);
  const { trace, protocol } = simulation;
  const all = moments(simulation);
  expect(all.filter(({ weight }) => weight !== 'detail').length).toBeGreaterThanOrEqual(3);
  for (const moment of all) {
    expect(plainText(sentenceParts(simulation, worldAt(simulation, moment.at), moment))).toBe(
      withNames(simulation, moment.text),
    );
    if (moment.event === undefined || !['receive', 'timer', 'step'].includes(trace.kind(moment.event))) continue;
    expect(moment.title).toContain(moment.process);
    expect(moment.text).toContain(moment.title.split(' ').at(-1));
    for (const { send } of focusOf(simulation, moment).messages.filter(({ step }) => step !== undefined))
      expect(moment.text).toContain(protocol.caption(trace.word(send), trace.extra(send)));
  }
});

it.each([
  ['paxos', /^Bob sends Accept/],
  ['two-phase-commit', /^S1 sends Decision/],
  ['raft-elections', /leader$/],
] as const)('the key moment of %s is %s', async (name, title) => {
  const simulation = await run(TEMPLATES[name].text);
  expect(withNames(simulation, atOnce(keyMoment(simulation))?.title ?? '')).toMatch(title);
});

it.each([
  { logs: { of: ['S1', 'S2', 'S3'], ruler: 'slot' } },
  { crowd: { legend: [{ label: 'a node' }] } },
  { phases: { bands: { Hi: { title: 'Greeting' } } } },
  {
    plots: [
      {
        x: { title: 'round' },
        y: { title: 'load' },
        marks: [
          {
            curve: [
              [0, 0],
              [1, 4],
            ],
            label: 'queue',
          },
        ],
      },
    ],
  },
])('code can return %j', async (form) => {
  const simulation = await runModule(
    `export default {
      state: { log: [] },
      start(state, node) { if (node.id === 'S1') node.broadcast({ type: 'Hi', n: 7 }) },
      on: { Hi(state, node, { n }) { state.log.push(n) } },
      scene: () => (${JSON.stringify(form)}),
    }`,
    'custom processes=3 duration=1s',
  );
  expect(contentOf(simulation, worldAt(simulation, 500_000))).toMatchObject({ scene: form, caption: undefined });
  expect(defectsOf(simulation, [SIZES.laptop, SIZES.phone], momentTimes(simulation))).toEqual([]);
});
