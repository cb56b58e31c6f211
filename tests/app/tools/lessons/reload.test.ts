/** What a reload keeps of a lesson's task, and of the run beside the lesson editor. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { packCode } from '../../../../src/core/scenario/link/packing.ts';
import { addFault } from '../../../../src/store/edits.ts';
import { closeBrowser, load, newTab, startBrowser } from '../../../support/fake-browser.ts';

beforeEach(startBrowser);
afterEach(closeBrowser);

const lessons = () => import('../../../../src/app/tools/lessons/lessons.ts');
const openLesson = async () => (await import('../../../../src/app/document/open/open.ts')).getOpen().lesson;
const faultsOf = ({ session }) => session.getState().simulation.scenario.faults.map(({ process }) => process);
const crash = (process: string) => addFault({ kind: 'crash', process, at: 100_000 });

describe('the faults of a task', () => {
  async function attempt() {
    const tab = newTab();
    const page = await load(tab);
    await page.visit('#/lesson/raft/electing-a-leader');
    (await lessons()).goToStep((await openLesson()).lesson.steps.findIndex(({ task }) => task));
    page.session.edit(crash('S1'), 'crash');
    const reload = () => {
      tab.fire('pagehide');
      return load(tab);
    };
    return { ...page, tab, reload };
  }

  it.each([true, false])('survive a reload, in the lesson and in one record (saved before: %s)', async (isSaved) => {
    const page = await attempt();
    if (isSaved) await page.saved();
    const after = await page.reload();
    expect(faultsOf(after)).toEqual(['S1']);
    expect((await openLesson()).scenario.faults).toEqual([]);
    after.session.edit(crash('S2'), 'crash');
    expect(await after.saved()).toHaveLength(1);
    expect(faultsOf(await page.reload())).toEqual(['S1', 'S2']);
  });

  it('are there after Back from another page', async () => {
    const page = await attempt();
    await page.saved();
    await page.visit('#/topics');
    page.tab.entries.pop();
    await page.openAddress(false);
    expect([faultsOf(page), (await openLesson()).name]).toEqual([['S1'], 'raft/electing-a-leader']);
  });

  it.each([
    ['Undo my changes', async () => (await lessons()).restoreStep()],
    ['a move to another step', async () => (await lessons()).goToStep(0)],
    [
      'their run was deleted',
      async (id) => (await import('../../../../src/app/document/saving/runs-database.ts')).deleteRun(id),
    ],
  ])('stay away after %s', async (_, act) => {
    const page = await attempt();
    await act((await page.saved())[0].id);
    expect(faultsOf(await page.reload())).toEqual([]);
    expect(await openLesson()).toBeDefined();
  });

  it('come back once the answer to the question of the same step is checked', async () => {
    const text =
      'lesson: Both\n---\nrun:\n  raft duration=5s\n\nquestion: Who?\n- A\n  right\n- B\n\ntask: Try.\nsolved when: situation two-leaders';
    const finish = ({ session }) => session.compute(5_000_000, Number.POSITIVE_INFINITY);
    const page = await attempt();
    await page.visit(`#/lesson/v1/${packCode(text)}`);
    (await lessons()).answer('a');
    finish(page);
    page.session.edit(crash('S3'), 'crash');
    await page.saved();
    const after = await page.reload();
    finish(after);
    expect([faultsOf(after), (await openLesson()).answering.status]).toEqual([['S3'], 'told']);
  });
});

it('an edit and a reload do not let the run play on to the answer of a later question', async () => {
  const text =
    'lesson: Later\nversion: 2\n---\nrun:\n  raft\nuntil: 50ms\n\nLook.\n---\nask at: 100ms\n\nquestion: Who?\n- A\n  right\n- B';
  const tab = newTab();
  const page = await load(tab);
  await page.visit(`#/lesson/v1/${packCode(text)}`);
  page.session.edit(crash('S1'), 'crash');
  await page.saved();
  const { session } = await load(tab);
  session.seek(400_000);
  expect(session.getState().cursor).toBe(50_000);
});

describe('the lesson editor', () => {
  const drafts = () => import('../../../../src/app/tools/lesson-editor/draft.ts');

  async function write() {
    const tab = newTab();
    const page = await load(tab);
    await page.edit('Mine');
    const [{ id }] = await page.saved();
    await page.visit('#/write/raft/electing-a-leader');
    (await drafts()).changeLesson({ title: 'My lesson' });
    return { ...page, tab, id };
  }

  it.each([
    ['a saved run', '#/yours/ID'],
    ['a link', '#v1/raft;title_%22Shared%22'],
    ['a gallery run', '#/raft/leader-crashes'],
  ])('comes back after a reload, and leaves %s open', async (_, address) => {
    const page = await write();
    await (await import('../../../../src/app/tools/lesson-editor/keep-draft.ts')).saveDraftNow();
    await page.visit('#/yours');
    const after = await load(page.tab);
    await after.visit(address.replace('ID', page.id));
    const title = after.title();
    await (await import('../../../../src/app/tools/lesson-editor/open-draft.ts')).reopenDraft();
    expect([after.title(), (await drafts()).currentDraft().lesson.title]).toEqual([title, 'My lesson']);
  });

  it('saves the last keys typed when another lesson is begun, and does not return to the old one', async () => {
    const page = await write();
    await page.visit('#/write');
    expect(await page.kept()).toEqual(['My lesson', 'Mine']);
    expect([location.hash, (await drafts()).currentDraft().lesson.title]).toEqual(['#/write', '']);
    expect(sessionStorage.getItem('lightcone.writing')).toBeNull();
  });
});
