import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { addFault } from '../../../../src/store/edits.ts';
import { shownHistory } from '../../../../src/store/shown-history.ts';
import { openPage } from '../../../support/open-page.ts';

async function load() {
  const { session, visit } = await openPage();
  await visit('#/raft/start-up~t=0');
  const { currentVeil } = await import('../../../../src/app/document/session/veil.ts');
  const { editAt } = await import('../../../../src/app/document/session/edit-at.ts');
  const { hideOpenedResult } = await import('../../../../src/app/document/session/hide-result.ts');
  const { openDialog } = await import('../../../../src/app/document/session/ui.ts');
  const { sessionPlayer } = await import('../../../../src/store/playback.ts');
  const { linkToShare } = await import('../../../../src/app/document/open/current-run.ts');
  return {
    visit,
    linkToShare,
    sessionPlayer,
    session,
    currentVeil,
    editAt,
    hideOpenedResult,
    openDialog,
    run: session.getState().simulation,
  };
}

let page: Awaited<ReturnType<typeof load>>;
beforeAll(async () => {
  page = await load();
});
afterAll(() => void vi.unstubAllGlobals());

const AT = 400_000;

function tell(): void {
  const player = page.sessionPlayer(page.session);
  while (player.needsComputing()) player.compute(50);
}

/** Returns the time of the last moment before the outcome. */
function crashLeader(): number {
  page.session.open(page.run.scenario, page.run.protocol, AT);
  page.editAt(AT, addFault({ kind: 'crash', process: 'S4', at: AT }), 'Crash');
  tell();
  expect(page.currentVeil()).toBe('result');
  return page.session.getState().chapter.moments.at(-2).at;
}

it('a press hides its result until the last moment, and going back does not hide it again', () => {
  const last = crashLeader();
  const veils = [last - 1, last, AT].map((at) => {
    page.session.seek(at);
    return page.currentVeil();
  });
  expect(veils).toEqual(['result', undefined, undefined]);
});

it.each([
  ['a setting', () => page.session.edit((scenario) => ({ ...scenario, seed: 3 }), 'Seed')],
  ['a drag', () => page.session.edit((scenario) => ({ ...scenario, faults: [] }), 'Drag', { settled: false })],
  ['Compare', () => page.session.fork()],
  ['Share', () => page.openDialog('share')],
])('%s shows the result at once', (_name, change) => {
  crashLeader();
  change();
  page.openDialog(undefined);
  expect(page.currentVeil()).toBeUndefined();
});

it('Undo of a press shows no future', () => {
  crashLeader();
  page.session.undo();
  expect(page.currentVeil()).toBe('result');
});

it('an opened run hides its result if it has a fault of the user’s own, and a moment is still to come', () => {
  const last = crashLeader();
  const { scenario, protocol } = page.session.getState().simulation;
  const veilOf = (opened: typeof scenario, at: number) => {
    page.session.open(opened, protocol, at);
    page.hideOpenedResult({}, true);
    tell();
    return page.currentVeil();
  };
  expect(veilOf(scenario, AT)).toBe('result');
  expect(veilOf(scenario, last)).toBeUndefined();
  expect(veilOf(page.run.scenario, AT)).toBeUndefined();
});

const WRITE = { client: 'C1', op: 'write', key: 'x', value: '1', when: { at: AT } };

it.each([
  ['a fault on the front page', 'clients=0 duration=2s', addFault({ kind: 'crash', process: 'S4', at: AT })],
  [
    'a request in a written run',
    'duration=2s;title_Mine;@1s_crash_S4',
    (scenario) => ({ ...scenario, workload: [WRITE] }),
  ],
])('a link keeps the secret of %s, and passes it on', async (_name, text, edit) => {
  const open = async (link: string) => {
    await page.visit('#/raft/start-up~t=0');
    await page.visit(link);
    tell();
    return page.currentVeil();
  };
  expect(await open(`#v1/raft_seed=42_${text.replace(' ', '_')}~t=400`)).toBeUndefined();
  const written = page.linkToShare();
  page.editAt(AT, edit, 'Press');
  page.session.undo();
  expect(page.linkToShare()).toBe(written);
  page.session.redo();
  expect(await open(page.linkToShare())).toBe('result');
  expect(await open(page.linkToShare())).toBe('result');
});

it('a press has its row before the rest of the run is computed, and no answer until the result is shown', () => {
  const { session } = page;
  const rows = () =>
    shownHistory(session.getState().simulation, session.getState().history, AT).rows.map(({ at, kind, text }) => ({
      at,
      kind,
      text,
    }));
  session.open(page.run.scenario, page.run.protocol, AT);
  tell();
  page.editAt(AT, addFault({ kind: 'crash', process: 'S4', at: AT }), 'Crash');
  const first = rows();
  expect(session.getState().simulation.reached).toBe(AT);
  expect(first.at(-1)).toMatchObject({ at: AT, kind: 'fault', text: 'S4 crashes' });
  tell();
  expect(rows()).toEqual(first);
  expect(session.getState().told.answer).toBeUndefined();
  session.seek(Number.POSITIVE_INFINITY);
  tell();
  expect(session.getState().told.answer).toBeDefined();
});
