import { expect, it } from 'vitest';
import { encodeSealedLink } from '../../../../src/core/scenario/link/link.ts';
import { splitView, withView } from '../../../../src/core/scenario/link/link-view.ts';
import { decodeLink } from '../../../../src/core/scenario/link/read-link.ts';
import { repairPath } from '../../../../src/core/scenario/repair/repair-link.ts';
import { galleryRun } from '../../../support/gallery-run.ts';

const VIEW = {
  at: 5000,
  view: 'timeline',
  showsBoth: true,
  clocks: 'vector',
  isTrueTime: true,
  window: { from: 1500, to: 9001 },
  events: [3, 12],
};

it('keeps the choices on the timeline, also when a mail program adds to the link', () => {
  const path = withView('#/raft/leader-crashes', VIEW);
  expect(splitView(repairPath(`${path}&utm_source=mail`)).view).toEqual(VIEW);
  const { scenario, protocol } = galleryRun('raft/leader-crashes');
  expect(decodeLink(`${encodeSealedLink(scenario, protocol, VIEW)}.`, () => protocol).value.view).toEqual(VIEW);
});

it.each([
  'window=9-1',
  'window=1',
  'window=a-b',
  'window=0-999999999',
  'events=-1',
  'events=1-2-3',
  'clocks=constructor',
])('ignores %s', (pair) => {
  expect(splitView(`raft/start-up~${pair}`).view).toEqual({});
});
