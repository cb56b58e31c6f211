/** What a run has when the user comes back to it: its place, and its steps of Undo. */

import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { applyText } from '../../../support/apply-text.ts';
import { closeBrowser, load, newTab, startBrowser } from '../../../support/fake-browser.ts';

beforeEach(startBrowser);
afterEach(closeBrowser);

const ui = async () => (await import('../../../../src/app/document/session/ui.ts')).useUi;

describe('a saved run opens where it was left', () => {
  it.each([
    ['by closing its tab', ({ tab }) => tab.fire('pagehide')],
    ['paused', ({ session }) => [session.play(), session.pause()]],
    ['for another page', (page) => page.visit('#/topics')],
    ['for a found run', (page) => page.openRun(page.session.getState().simulation)],
  ])('%s', async (_, leave) => {
    const tab = newTab();
    const page = await load(tab);
    await page.edit('Mine');
    const saved = await page.saved();
    page.session.seek(1_200_000);
    page.session.setWindow({ from: 1_000_000, to: 2_000_000 });
    (await ui()).setState({ pane: 'timeline', shownPane: 'timeline' });
    await leave({ ...page, tab });
    const later = await load(newTab());
    await later.visit(`#/yours/${saved[0].id}`);
    expect(later.session.getState()).toMatchObject({ cursor: 1_200_000, window: { from: 1_000_000, to: 2_000_000 } });
    expect([(await ui()).getState().pane, await later.saved()]).toEqual(['timeline', saved]);
  });
});

it('a run that was watched past its end opens there, unchanged and with its steps of Undo', async () => {
  const tab = newTab();
  const page = await load(tab);
  await page.edit('Mine');
  const saved = await page.saved();
  const late = page.session.getState().simulation.scenario.duration + 500_000;
  page.session.stop(late);
  tab.fire('pagehide');
  tab.entries.push({ state: null, url: new URL(`http://localhost/#/yours/${saved[0].id}`) });
  const later = await load(tab, 'navigate');
  const { cursor, past } = later.session.getState();
  expect([cursor, past.length, await later.saved()]).toEqual([late, 1, saved]);
});

describe('after a reload', () => {
  it('Undo and Redo have their steps, also after a second one', async () => {
    const tab = newTab();
    const first = await load(tab);
    const original = first.title();
    for (const title of ['One', 'One, two', 'Three']) await first.edit(title);
    first.session.undo();
    await first.saved();
    tab.fire('pagehide');
    await load(tab);
    tab.fire('pagehide');
    const page = await load(tab);
    const titles = ['redo', 'undo', 'undo', 'undo'].map((step) => page.session[step]() ?? page.title());
    expect(titles).toEqual(['Three', 'One, two', 'One', original]);
    expect(await page.saved()).toHaveLength(1);
  });

  it('Undo leads back into the record of a run that another protocol has replaced', async () => {
    const tab = newTab();
    const first = await load(tab);
    await first.edit('Mine');
    await applyText('chain\ntitle "Other"');
    await first.saved();
    tab.fire('pagehide');
    const page = await load(tab);
    page.session.undo();
    expect([page.title(), await page.kept()]).toEqual(['Mine', ['Other', 'Mine']]);
    await page.edit('Mine, later');
    expect(await page.kept()).toEqual(['Mine, later', 'Other']);
  });

  it('Undo brings back comments', async () => {
    const tab = newTab();
    const first = await load(tab);
    for (const text of ['# why\nraft seed=2', 'raft seed=3']) await applyText(text);
    await first.saved();
    tab.fire('pagehide');
    const page = await load(tab);
    page.session.undo();
    expect((await page.saved())[0].text).toMatch(/^# why\nraft.*seed=2/);
  });

  it('another run gets no steps', async () => {
    const tab = newTab();
    await (await load(tab)).edit('Mine');
    tab.entries.push({ state: null, url: new URL('http://localhost/#v1/raft_seed=8') });
    expect((await load(tab, 'navigate')).session.getState().past).toEqual([]);
  });
});
