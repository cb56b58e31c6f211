import { expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { begin } from '../../../src/core/sim/engine/simulation.ts';
import { formOf } from '../../../src/draw/scene/forms.ts';
import { measureUnedited } from '../../../src/tell/unedited-run.ts';
import { scenarioOf } from '../../laws/run.ts';
import { textOf } from '../../support/gallery-run.ts';

function opened(text) {
  const { scenario, protocol } = scenarioOf(text);
  return begin(scenario, protocol);
}

it.each([textOf('raft/leader-crashes'), 'raft duration=4s\n@2s crash S1'])(
  'a steady crowd has its places at once',
  (text) => {
    const { done, value } = measureUnedited(formOf, opened(text), undefined, 1).next();
    expect([done, value.isProvisional, value.cards.has('S5')]).toEqual([true, undefined, true]);
  },
);

it('only a base run above the limit gets provisional places', () => {
  const rooms = [10, 10_000].map((limit) =>
    atOnce(measureUnedited(formOf, opened(textOf('fencing/figure-8-5')), undefined, limit)),
  );
  expect(rooms.map(({ isProvisional }) => isProvisional)).toEqual([true, undefined]);
  expect([...rooms[0].cards.keys()]).toEqual([...rooms[1].cards.keys()]);
});

it('a steady crowd has the rows that its recurring requests bring', () => {
  const text = 'raft\nset reads=lease\n@2s..4s every=1s C1 read x';
  const { cards } = atOnce(measureUnedited(formOf, opened(text)));
  expect([cards.get('S1').rows.length, cards.has('C1')]).toEqual([2, true]);
});
