import { afterEach, beforeEach, expect, it } from 'vitest';
import { addFault, setSeed } from '../../../../src/store/edits.ts';
import { closeBrowser, load, newTab, startBrowser } from '../../../support/fake-browser.ts';
import { goTo } from '../../../support/fake-tab.ts';

beforeEach(startBrowser);
afterEach(closeBrowser);

const crash = (process) => addFault({ kind: 'crash', process, at: 500_000 });

async function presenting(address = '#v1/raft_seed=7_duration=1s', title = 'Week 3') {
  const tab = newTab();
  goTo(tab, address);
  const page = {
    tab,
    ...(await load(tab)),
    ...(await import('../../../../src/app/document/open/open.ts')),
    ...(await import('../../../../src/store/mark-edits.ts')),
    ...(await import('../../../../src/store/telling.ts')),
    ...(await import('../../../../src/app/document/saving/start-over.ts')),
  };
  if (title !== '') await page.edit(title);
  page.setPresenting(true);
  return page;
}

it('puts all live edits of a presentation into one copy, which is answered like any edit', async () => {
  const page = await presenting();
  const [prepared] = await page.saved();
  page.session.edit(crash('S1'), 'crash');
  expect(page.answeredStep(page.session.getState())?.label).toBe('crash');
  page.session.edit(setSeed(8), 'seed');
  const [copy, ...others] = await page.saved();
  expect(others).toEqual([prepared]);
  expect(copy.title).toBe('Copy of “Week 3”');
  expect(copy.text).toMatch(/seed=8.*crash S1/s);
});

it('saves notes with the prepared run, also those made after live edits that are then undone', async () => {
  const page = await presenting();
  const note = (text) => page.editMarks(page.session, 'note', [], [{ kind: 'note', at: 'start', on: 'S1', text }]);
  note('before');
  const { simulation, lineage } = page.session.getState();
  page.session.edit(crash('S1'), 'crash');
  note('after');
  page.startOver(simulation, lineage);
  const runs = (await page.saved()).toSorted((a, b) => b.title.localeCompare(a.title));
  expect(runs.map(({ title }) => title)).toEqual(['Week 3', 'Copy of “Week 3”']);
  expect(runs[0].text).toMatch(/before.*after/s);
  expect(runs[0].text).not.toContain('crash');
});

it('starts a new copy for each presentation, under the same title', async () => {
  const page = await presenting();
  page.session.edit(crash('S1'), 'crash');
  page.setPresenting(false);
  page.setPresenting(true);
  page.session.edit(crash('S2'), 'crash');
  expect((await page.saved()).map(({ title }) => title)).toEqual(['Copy of “Week 3”', 'Copy of “Week 3”', 'Week 3']);
});

it('leaves the title of a gallery run, since its edit already says where it came from', async () => {
  const page = await presenting('#/raft/start-up', '');
  page.session.edit(crash('S1'), 'crash');
  expect((await page.saved()).map(({ title }) => title)).toEqual([expect.stringMatching(/^Edited from: /)]);
});

it('still answers the edit that made the copy after a reload', async () => {
  const page = await presenting();
  page.session.edit(crash('S1'), 'crash');
  await page.saved();
  page.tab.fire('pagehide');
  const { session } = await load(page.tab);
  const { answeredStep } = await import('../../../../src/store/telling.ts');
  expect(answeredStep(session.getState())?.label).toBe('crash');
});
