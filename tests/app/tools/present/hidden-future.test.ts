import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { hiddenParts } from '../../../../src/app/player/strip/hidden-faults.ts';
import { addFault } from '../../../../src/store/edits.ts';
import { galleryRun, runText } from '../../../support/gallery-run.ts';
import { openPage } from '../../../support/open-page.ts';

async function load() {
  const { session } = await openPage();
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  const { setPresenting } = await import('../../../../src/app/document/open/open.ts');
  const { currentVeil } = await import('../../../../src/app/document/session/veil.ts');
  const { editAt } = await import('../../../../src/app/document/session/edit-at.ts');
  return { session, setPresenting, currentVeil, editAt, run: session.getState().simulation };
}

let page: Awaited<ReturnType<typeof load>>;
beforeAll(async () => {
  page = await load();
});
afterAll(() => void vi.unstubAllGlobals());

const crash = (at: number) => ({ kind: 'crash', process: 'S1', at }) as const;

function presentAt(cursor: number) {
  const { session, run, setPresenting } = page;
  session.open({ ...run.scenario, faults: [{ ...crash(50_000), process: 'S2' }] }, run.protocol, cursor);
  setPresenting(true);
  return session;
}

it('the future is hidden until the run or the presentation ends', () => {
  const session = presentAt(0);
  expect(page.currentVeil()).toBe('presenter');
  session.seek(page.run.scenario.duration);
  expect(page.currentVeil()).toBeUndefined();
  session.seek(0);
  page.setPresenting(false);
  expect(page.currentVeil()).toBeUndefined();
});

it.each([
  ['a fault at the playhead', addFault(crash(900_000)), 900_000],
  ['an earlier fault', addFault(crash(100_000)), 100_000],
  ['a later fault', addFault(crash(2_000_000)), 900_000],
  ['a deleted fault', (scenario) => ({ ...scenario, faults: [] }), 50_000],
  ['another seed', (scenario) => ({ ...scenario, seed: 3 }), 0],
  ['another client', (scenario) => ({ ...scenario, clients: ['C1', 'C2'] }), 900_000],
])('it waits before the consequences of %s', (label, edit, cursor) => {
  const session = presentAt(900_000);
  session.play();
  session.edit(edit, label);
  expect(session.getState()).toMatchObject({ playing: false, cursor });
});

it('it stays at its moment when a message on its way is dropped', () => {
  const { scenario, protocol } = runText(`broadcast processes=P,Q,R duration=800ms
network delay=500ms
set relay=false chatter=0
@100ms trigger P timer=broadcast:x`);
  const session = presentAt(0);
  session.open(scenario, protocol, 400_000);
  page.editAt(100_000, addFault({ kind: 'drop', message: 'P-R.1', at: 100_000 }), 'Drop');
  expect(page.currentVeil()).toBe('presenter');
  expect(session.getState()).toMatchObject({ playing: false, cursor: 400_000 });
});

it('the playhead follows a dragged fault, but not beyond what was shown', () => {
  const session = presentAt(900_000);
  const cursors = [300_000, 600_000, 2_000_000].map((at) => {
    session.edit(addFault(crash(at)), 'drag', { settled: false });
    return session.getState().cursor;
  });
  expect(cursors).toEqual([300_000, 600_000, 900_000]);
});

it('a prepared fault and its end appear when they happen, and an own fault is always there', () => {
  const run = galleryRun('two-phase-commit/coordinator-crashes');
  const { faults } = run.scenario;
  const times = [faults[0].at - 1, faults[0].at, faults[0].until];
  expect(times.map((at) => hiddenParts(run, faults, at)[0])).toEqual(['all', 'end', undefined]);
  const own = runText('raft duration=1s\n@500ms crash S1\n@600ms crash leader');
  expect(hiddenParts(own, own.scenario.faults, 0)).toEqual([undefined, 'target']);
});
