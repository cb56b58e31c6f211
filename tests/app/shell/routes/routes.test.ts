/** What addresses open, and what is kept of edits, in several tabs of one browser. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { setTitle } from '../../../../src/store/edits.ts';
import { closeBrowser, load, newTab, startBrowser, taken, withoutLocks } from '../../../support/fake-browser.ts';
import { createTab, goTo } from '../../../support/fake-tab.ts';

const LINK = '#v1/raft_seed=7;title_%22Shared%22';

beforeEach(startBrowser);
afterEach(closeBrowser);

describe('before any run was opened', () => {
  it.each(['#/workbench', '#/write', '#/yours', '#/compare/vector%2Fby-hand/vector%2Fby-hand'])(
    '%s has the first run',
    async (hash) => {
      const page = await load(createTab(taken));
      await page.visit(hash);
      expect(page.currentPage().kind).not.toBe('broken');
      expect(page.session.getState().simulation.protocol.id).toBe('raft');
    },
  );

  it('a tool of the search opens the first run', async () => {
    const page = await load(createTab(taken));
    await page.visit('#/topics');
    (await import('../../../../src/app/tools/site-search/page-actions.ts')).PAGE_ACTIONS.runCommand('what-if');
    await vi.waitFor(() => expect(page.session.getState().reference?.simulation.protocol.id).toBe('raft'), 30_000);
  });
});

describe('a run that was edited', () => {
  it('keeps its record and its undo while a topic borrows the session, whose edits get another record', async () => {
    const page = await load(newTab());
    const { openPageRun } = await import('../../../../src/app/document/open/open.ts');
    const { scenario, protocol } = page.session.getState().simulation;
    const topic = { scenario, protocol, figure: undefined, at: 0, shows: undefined };
    await page.edit('Mine');
    await page.visit('#/topic/raft');
    openPageRun(topic);
    await page.edit('On the topic');
    page.backToWork();
    expect([page.title(), page.session.getState().past.length]).toEqual(['Mine', 1]);
    await page.edit('Mine, later');
    expect(await page.kept()).toEqual(['Mine, later', 'On the topic']);

    await page.visit('#/topic/raft');
    openPageRun(topic);
    page.openRun({ scenario: { ...scenario, title: 'Dropped' }, protocol });
    expect(page.title()).toBe('Dropped');
    await page.edit('Dropped, later');
    expect(await page.kept()).toEqual(['Dropped, later', 'Mine, later', 'On the topic']);
  });

  it('is offered by the front page, which does not open it unasked', async () => {
    await (await load(newTab())).edit('Mine');
    const page = await load(createTab(taken));
    expect(page.currentPage().kind).toBe('front');
    const [offer] = await (await import('../../../../src/app/pages/front/unfinished-work.ts')).unfinishedWork();
    expect(offer.text).toBe('Continue your work: Mine');
    await page.visit(offer.address);
    expect([page.currentPage().kind, page.title()]).toEqual(['workbench', 'Mine']);
  });

  it('comes back in a new workbench, and with a reload', async () => {
    const tab = newTab();
    await (await load(tab)).edit('Mine');
    expect((await load(tab)).title()).toBe('Mine');
    expect((await load(newTab())).title()).toBe('Mine');
  });

  it('goes on in its own record after a reload', async () => {
    const tab = newTab();
    await (await load(tab)).edit('Mine');
    const after = await load(tab);
    await after.edit('Mine, again');
    expect(await after.kept()).toEqual(['Mine, again']);
  });

  it('is there after a reload that did not wait for the database', async () => {
    const tab = newTab();
    const page = await load(tab);
    await page.edit('Written');
    const before = tab.entries.at(-1);
    page.session.edit(setTitle('On its way'), 'rename');
    tab.fire('pagehide');
    // A reload begins with the address as it was before the page was left.
    if (before !== undefined) tab.entries.splice(-1, 1, before);
    const after = await load(tab);
    expect(after.title()).toBe('On its way');
    expect(await after.kept()).toEqual(['On its way']);
  });

  it('is there though the address was written again and again while the reload was under way', async () => {
    const tab = newTab();
    goTo(tab, LINK);
    const page = await load(tab);
    await page.edit('Before the new page came');
    await page.edit('Just before');
    tab.entries.pop();
    goTo(tab, LINK);
    expect((await load(tab)).title()).toBe('Just before');
  });

  it('does not take the place of an earlier entry of the history', async () => {
    const tab = newTab();
    const page = await load(tab);
    await page.edit('First');
    await page.visit(LINK);
    await page.edit('Second');
    tab.entries.pop();
    expect((await load(tab)).title()).toBe('First');
  });

  it.each(['navigate', 'back_forward'])(
    'does not take the place of its link that is opened again: %s',
    async (type) => {
      const tab = newTab();
      goTo(tab, LINK);
      await (await load(tab)).edit('Mine');
      goTo(tab, LINK);
      expect((await load(tab, type)).title()).toBe('Shared');
    },
  );

  it('is there after a reload right after its first edit', async () => {
    const tab = newTab();
    goTo(tab, LINK);
    const page = await load(tab);
    page.session.edit(setTitle('First edit'), 'rename');
    tab.fire('pagehide');
    tab.entries.pop();
    goTo(tab, LINK);
    const after = await load(tab);
    expect(after.title()).toBe('First edit');
    await after.edit('Second edit');
    expect(await after.kept()).toEqual(['Second edit']);
  });

  it('is there though something that another page has left behind cannot be taken up', async () => {
    const tab = newTab();
    await (await load(tab)).edit('Mine');
    localStorage.setItem('lightcone.unkept.broken', '{');
    const after = await load(tab);
    expect(after.title()).toBe('Mine');
    expect(await after.kept()).toEqual(['Mine']);
  });

  it('is the one that undo led back to over a change of protocol', async () => {
    const tab = newTab();
    const page = await load(tab);
    await page.edit('Of Raft');
    const { scenario, protocol } = page.session.getState().simulation;
    page.session.replace({ ...scenario, title: 'Another' }, { ...protocol, id: 'links' }, 'text');
    await vi.waitFor(async () => expect(await page.kept()).toEqual(['Another', 'Of Raft']));
    page.session.undo();
    tab.fire('pagehide');
    expect((await load(tab)).title()).toBe('Of Raft');
  });

  it.each([
    ['a link', LINK],
    ['a broken link', '#v1/raft;@1s_explode_S1'],
    ['a run of the gallery', '#/raft/start-up'],
    ['the gallery', '#/gallery'],
  ])('is not replaced by edits after %s was opened', async (_, hash) => {
    await (await load(newTab())).edit('Mine');
    const tab = newTab();
    goTo(tab, hash);
    const other = await load(tab);
    if (other.currentPage().kind !== 'workbench') other.backToWork();
    await vi.waitFor(() => expect(other.currentPage().kind).toBe('workbench'));
    await other.edit('Another');
    expect(await other.kept()).toEqual(['Another', 'Mine']);
  });

  it('is reached by Back after two others were opened and edited', async () => {
    const tab = newTab();
    const page = await load(tab);
    await page.edit('First');
    await page.visit(LINK);
    await page.edit('Second');
    await page.visit('#v1/raft_seed=8');
    await page.edit('Third');
    expect(await page.kept()).toEqual(['Third', 'Second', 'First']);
    tab.entries.splice(1);
    await page.openAddress(false);
    expect(page.title()).toBe('First');
  });

  it('stays what it is while a duplicated tab is edited', async () => {
    const tab = newTab();
    const page = await load(tab);
    await page.edit('Original');
    const double = await load(newTab(tab));
    expect(double.title()).toBe('Original');
    await double.edit('Double');
    await page.edit('Original, later');
    await double.edit('Double, later');
    expect(await page.kept()).toEqual(['Double, later', 'Original, later']);
  });

  it('stays what it is where another tab is reloaded right after its first edit', async () => {
    const [tab, other] = [newTab(), newTab()];
    await (await load(tab)).edit('Original');
    (await load(other)).session.edit(setTitle('Other'), 'rename');
    other.fire('pagehide');
    const left = Object.entries(localStorage);
    // Here the old page goes on writing, which in a browser it cannot.
    await vi.waitFor(() => expect(Object.keys(localStorage).join()).not.toContain('unkept'));
    for (const [name, value] of left) localStorage.setItem(name, value);
    expect((await load(other)).title()).toBe('Other');
    expect((await load(tab)).title()).toBe('Original');
  });

  it('is not written over where tabs cannot see each other', async () => {
    const tab = withoutLocks(newTab());
    const page = await load(tab);
    await page.edit('Original');
    const double = await load(withoutLocks(newTab(tab)));
    await page.edit('Original, later');
    await double.edit('Double');
    expect(await page.kept()).toEqual(['Double', 'Original, later']);
  });
});

describe('a run that was only looked at', () => {
  it('is not kept, nor is one whose edits were refused', async () => {
    const tab = newTab();
    goTo(tab, LINK);
    const page = await load(tab);
    await page.visit('#v1/raft_seed=8;model_process=crash-stop');
    page.session.edit(
      (scenario) => ({ ...scenario, faults: [{ kind: 'restart', process: 'S1', at: 1_000_000 }] }),
      'restart S1',
    );
    expect(await page.kept()).toEqual([]);
  });
});

const MALFORMED: readonly (readonly [name: string, hash: string])[] = [
  ['no protocol', '#v1/'],
  ['an unknown protocol', '#v1/paxos'],
  ['a newer version', '#v2/raft'],
  ['a damaged escape', '#v1/raft%E0%A4%A'],
  ['an unknown fault', '#v1/raft;@1s_explode_S1'],
  ['an unknown process', '#v1/raft;@1s_crash_S9'],
  ['an unknown client', '#v1/raft;@1s_C7_write_x'],
  ['an unknown option', '#v1/raft;set_patience=3'],
  ['an unknown flaw', '#v1/raft;break_everything'],
  ['too many processes', '#v1/raft_processes=17'],
  ['too few processes', '#v1/raft_processes=0'],
  ['a seed that is not a number', '#v1/raft_seed=abc'],
  ['a duration without unit', '#v1/raft_duration=10'],
  ['a duration too long', '#v1/raft_duration=11min'],
  ['a loss above one', '#v1/raft;network_loss=200%25'],
  ['an end before the begin', '#v1/raft;@3s..1s_pause_S1'],
  ['a process in two groups', '#v1/raft;@1s_partition_S1,S2/S2,S3'],
  ['a message on no link', '#v1/raft;@1s_drop_S1-S9.1'],
  ['a line that is no line', '#v1/raft;hello_world'],
  ['no run of that name', '#/raft/no-such-run'],
  ['nothing we know', '#what-is-this'],
];

describe('the workbench of a first visit', () => {
  it('has the first run again when Back leads there from another', async () => {
    const tab = newTab();
    const page = await load(tab);
    const first = page.title();
    await page.visit(LINK);
    tab.entries.pop();
    await page.openAddress(false);
    expect(page.title()).toBe(first);
    expect(page.currentPage()).toMatchObject({ gallery: { run: { path: 'start-up' } } });
  });

  it('keeps the playhead when Back leads there from the gallery', async () => {
    const tab = newTab();
    const page = await load(tab);
    page.session.seek(700_000);
    await page.visit('#/gallery');
    tab.entries.pop();
    await page.openAddress(false);
    expect(page.session.getState().cursor).toBe(700_000);
  });
});

describe('the address of two runs', () => {
  const both = (first: string, second: string) =>
    `#/compare/${encodeURIComponent(first)}/${encodeURIComponent(second)}`;

  it('holds runs that are too long for a link', async () => {
    const writes = Array.from({ length: 600 }, (_, key) => `@1000ms_C1_write_key${key}=value${key}`);
    const page = await load(newTab());
    await page.visit(both('v1/raft', ['v1/raft', ...writes].join(';')));
    expect(page.currentPage()).toEqual({ kind: 'compare' });
  });

  it('names the run that cannot be opened as the page does', async () => {
    const page = await load(newTab());
    await page.visit(both('v1/raft', 'raft/none'));
    expect(page.currentPage()).toMatchObject({
      failure: { problems: [{ message: expect.stringMatching(/^Second run: /) }] },
    });
  });
});

describe('the runs that are kept', () => {
  it('are all of them', async () => {
    const page = await load(newTab());
    const { saveRunRecord } = await import('../../../../src/app/document/saving/runs-database.ts');
    for (let edited = 1; edited <= 102; edited += 1)
      await saveRunRecord({ id: `run${edited}`, title: `${edited}`, text: 'raft', version: 1, at: 0, edited }, 0);
    const titles = await page.kept();
    expect([titles.length, titles[0], titles.at(-1)]).toEqual([102, '102', '1']);
  });
});

describe('an address', () => {
  it('that cannot be opened says what is wrong, and leads back to the run in hand', async () => {
    const page = await load(newTab());
    await page.edit('Mine');
    for (const [name, hash] of MALFORMED) {
      await page.visit(hash);
      expect(page.currentPage(), name).toMatchObject({
        kind: 'broken',
        failure: { problems: [{ message: expect.stringMatching(/\w+ \w+/) }] },
      });
      page.backToWork();
      expect(page.title(), name).toBe('Mine');
    }
  });

  it('of a run that is not in this browser says so', async () => {
    const tab = newTab();
    goTo(tab, '#/yours/gone');
    const page = await load(tab);
    expect(page.currentPage()).toMatchObject({
      kind: 'broken',
      failure: { problems: [{ message: expect.stringContaining('not in this browser') }] },
    });
  });

  it('holds the link, or where that is too long the name of the run', async () => {
    const tab = newTab();
    const page = await load(tab);
    await page.edit('Short');
    expect(tab.entries.at(-1)?.url.hash).toMatch(/^#v1\/raft.*Short/);
    page.session.edit(
      (scenario) => ({
        ...scenario,
        workload: Array.from({ length: 600 }, (_, key) => ({
          when: { at: 1_000_000 },
          client: 'C1',
          op: 'write',
          key: `a-key-with-the-number-${key}`,
          value: 'x',
        })),
      }),
      'requests',
    );
    await vi.waitFor(() => expect(tab.entries.at(-1)?.url.hash).toMatch(/^#\/yours\/\w+$/));
    expect((await load(tab)).session.getState().simulation.scenario.workload).toHaveLength(600);
  });
});

it.each([
  ['#/topic/chain~t=500', { kind: 'topic', id: 'chain', at: 500_000 }],
  ['#/failure/etcd-stale-reads~t=500', { kind: 'failure', id: 'etcd-stale-reads' }],
  ['#/topics~view=timeline', { kind: 'topics' }],
])('%s opens its page', async (hash, expected) => {
  const page = await load(createTab(taken));
  await page.visit(hash);
  expect(page.currentPage()).toMatchObject(expected);
});
