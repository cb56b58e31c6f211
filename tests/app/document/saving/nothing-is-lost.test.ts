/**
 * A law that tries to lose work: random edits, drafts, renames, resets, imports, reloads, second tabs, a full storage,
 * presentations and things to try. Whatever was made and not deleted must be in the browser, or in the file that its
 * warning offered.
 */
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { closeBrowser, load, newTab, startBrowser } from '../../../support/fake-browser.ts';
import { FakeStorage, goTo, lookAt } from '../../../support/fake-tab.ts';
import { runCount } from '../../../support/run-count.ts';
import { EDITOR_CODE, LESSON_ACTIONS } from './lesson-actions.ts';

const PAGE_CODE = [
  ...EDITOR_CODE,
  () => import('../../../../src/app/base/browser/drafts.ts'),
  () => import('../../../../src/app/document/open/run-drafts.ts'),
  () => import('../../../../src/core/sim/engine/simulation.ts'),
  () => import('../../../../src/app/base/browser/storage.ts'),
  () => import('../../../../src/app/document/open/open.ts'),
  () => import('../../../../src/app/document/saving/autosave.ts'),
  () => import('../../../../src/app/document/saving/rename-run.ts'),
  () => import('../../../../src/app/document/saving/runs-database.ts'),
  () => import('../../../../src/app/document/saving/start-over.ts'),
  () => import('../../../../src/app/pages/practice/homework-record.ts'),
  () => import('../../../../src/app/pages/courses/own-maps.ts'),
  () => import('../../../../src/app/pages/your-runs/export-all.ts'),
  () => import('../../../../src/app/pages/your-runs/yours-page.tsx'),
  () => import('../../../../src/app/tools/class-answers/stored-sheets.ts'),
  () => import('../../../../src/app/tools/guide/press-try.ts'),
  // Last, because the sheets have a `readEntries` too.
  () => import('../../../../src/app/pages/practice/drafts.ts'),
];
const LINK = '#v1/lamport_seed=7';
const HOMEWORK = { parts: [{ topic: 'lamport', kinds: ['stamps'] }], count: 100, seed: 1 };

/** Every piece of work has a new word in it, such as `Work7`. */
const newWord = (world) => `Work${++world.words}`;
const wordsIn = (text: string) => text.match(/Work\d+/g) ?? [];
/** A version of a run is known by the words in its title and its notes. */
const versionIn = (text: string) => wordsIn(text).join(' ');
const shownBy = ({ session }) => {
  const { title, notes } = session.getState().simulation.scenario;
  return versionIn(`${title} ${notes}`);
};

function workIn(file: string): readonly string[] {
  const { runs, drafts, ...others } = JSON.parse(file);
  return [
    ...runs.map(({ text }) => versionIn(text)),
    ...wordsIn(JSON.stringify([others, drafts.map(({ text }) => text)])),
  ];
}

async function loadPage(world, tab) {
  const page = { tab, ...(await load(tab)) };
  for (const code of PAGE_CODE) Object.assign(page, await code());
  world.pages = [page, ...world.pages.filter((other) => other.tab !== tab)];
  return page;
}

/** The user turns one version of a run into another, on purpose. */
async function change(world, page, act: () => unknown) {
  const before = shownBy(page);
  await act();
  world.work.delete(before);
  world.work.add(shownBy(page));
}

function add(world, act: (word: string) => unknown) {
  const word = newWord(world);
  world.work.add(word);
  return act(word);
}

const setText = (world, page, field: string) =>
  change(world, page, () => page.session.edit((scenario) => ({ ...scenario, [field]: newWord(world) }), 'change'));

async function reload(world, page) {
  const steps = ({ session }) => ['past', 'future'].map((side) => session.getState()[side].map(({ label }) => label));
  const before = { shown: shownBy(page), steps: steps(page) };
  const isInPlace = world.work.has(before.shown) && !world.wasFull;
  page.tab.fire('pagehide');
  const after = await loadPage(world, page.tab);
  if (isInPlace && page.getOpen().savedId === after.getOpen().savedId && shownBy(after) === before.shown)
    expect(steps(after), 'the steps of Undo').toEqual(before.steps);
}

/** A new version that is no work itself, and must not take the place of the one before it. */
function tried(world, { session }) {
  const before = session.getState().simulation.scenario;
  return { before, after: { ...before, seed: before.seed + 1, notes: newWord(world) }, outcome: '' };
}

function present(world, page, pick: number) {
  page.setPresenting(true);
  // An Undo too many must not take back what was prepared.
  for (const isEdit of [pick % 2 === 0, pick % 3 === 0, false, true]) {
    if (isEdit) page.session.edit(() => tried(world, page).after, 'tried');
    else page.session.undo();
  }
  page.setPresenting(false);
}

async function withSavedRun(page, pick: number, act: (run) => unknown) {
  const runs = (await page.saved()).filter(({ text }) => versionIn(text) !== '' && !text.startsWith('lesson:'));
  if (runs.length > 0) await act(runs[pick % runs.length]);
}

/** These make work, so they must warn if the browser refuses it. */
const WRITES = {
  edit: (world, page) => setText(world, page, 'notes'),
  name: (world, page) => setText(world, page, 'title'),
  'type a text': (world, page) =>
    add(world, (word) => {
      const field = page.runField('text');
      page.keepRunDraft(field, `${page.heldDraft(field)?.text ?? 'explode'} ${word}`);
    }),
  'type half an answer': (world, page) =>
    add(world, (word) => page.keepEntries('question', [...page.readEntries('question'), word])),
  'answer homework': (world, page) =>
    add(world, (given) => {
      const homework = page.openHomework(HOMEWORK);
      homework.begin('Ann');
      homework.answer(world.words, { question: '1.1', given, solved: false });
    }),
  'collect a sheet': (world, page) => add(world, (learner) => page.addSheets([{ lesson: 'A', learner, steps: [] }])),
  'make a course map': (world, page) => add(world, (word) => page.addOwnMaps([{ id: 'a', text: `course: ${word}` }])),
};

const ACTIONS = {
  ...WRITES,
  ...LESSON_ACTIONS,
  present,
  'press a thing to try': (world, page) => {
    const one = tried(world, page);
    page.pressTry(one, [one], 'tried');
  },
  undo: (world, page) =>
    ['found', 'Undo my changes', 'tried'].includes(page.session.getState().past.at(-1)?.label)
      ? page.session.undo()
      : change(world, page, page.session.undo),
  'start over': (_, page) => {
    const { scenario, protocol } = page.session.getState().simulation;
    page.startOver(page.begin({ ...scenario, title: '', notes: '' }, protocol));
  },
  'show a found run': (world, { session }) => {
    const { scenario, protocol } = session.getState().simulation;
    add(world, (title) => session.replace({ ...scenario, title, notes: '' }, protocol, 'found'));
  },
  'open a template': (_, page) => {
    const { scenario, protocol } = page.session.getState().simulation;
    page.openRun({ scenario: { ...scenario, title: 'Template', notes: '' }, protocol });
  },
  // Code that loads late belongs to the page that was loaded last, so only that page can open an address.
  'open a saved run': (world, page, pick) =>
    page === world.pages[0] && withSavedRun(page, pick, ({ id }) => page.visit(`#/yours/${id}`)),
  'rename in the list': (world, page, pick) =>
    withSavedRun(page, pick, async ({ id, text }) => {
      const title = newWord(world);
      if (id === page.getOpen().savedId) return change(world, page, () => page.renameRun(id, title));
      await page.renameRun(id, title);
      world.work.delete(versionIn(text));
      world.work.add(versionIn(`${title} ${/^notes .*/m.exec(text)}`));
    }),
  'delete in the list': (world, page, pick) =>
    withSavedRun(page, pick, ({ id, text }) => {
      world.work.delete(versionIn(text));
      return page.deleteRun(id);
    }),
  export: async (world, page) => {
    world.exported = await page.allWork();
  },
  import: async (world, page) => {
    if (world.exported === undefined || world.full.length > 0) return;
    await page.importFiles([new File([world.exported], 'all.json')]);
    for (const work of workIn(world.exported)) world.work.add(work);
  },
  'save 100 more': async (world, page) => {
    for (let count = 0; count < 100 && world.full.length === 0 && world.others < 100; count += 1) {
      const id = `other${++world.others}`;
      await page.saveRunRecord({ id, title: '', text: 'lamport', version: 1, at: 0, edited: Date.now() }, 0);
    }
  },
  reload,
  'name, and reload at once': async (world, page) => {
    if (world.full.includes('local')) return;
    await setText(world, page, 'title');
    page.tab.fire('pagehide');
    await settle(page);
    await loadPage(world, page.tab);
  },
  'duplicate the tab': (world, page) => world.pages.length < 3 && loadPage(world, newTab(page.tab)),
  'fill the storage': (world, _, pick) => {
    world.full = [['database'], ['local'], ['database', 'local']][pick % 3];
    world.wasFull = true;
  },
  // The room is made elsewhere, so nothing tells this page.
  'make room': async (world, page) => {
    world.full = [];
    await page.tab.tick();
    expect(page.notSaved.getState().reason).toBeUndefined();
  },
};

async function settle(page) {
  await page.saved();
  await vi.advanceTimersByTimeAsync(1000);
}

function limitStorage(world): void {
  const refuse = () => {
    world.refused += 1;
    throw new DOMException('', 'QuotaExceededError');
  };
  const { put } = IDBObjectStore.prototype;
  vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (...values) {
    return world.full.includes('database') ? refuse() : put.apply(this, values);
  });
  vi.spyOn(FakeStorage.prototype, 'setItem').mockImplementation(function (key, value) {
    // The place in a run is no work.
    if (this === localStorage && world.full.includes('local')) {
      if (key.startsWith('lightcone.at.')) throw new DOMException('', 'QuotaExceededError');
      refuse();
    }
    this[key] = value;
  });
}

function expectAllWork(world, files: readonly string[], when: string): void {
  const found = new Set([...files, ...world.rescued].flatMap(workIn));
  expect(
    [...world.work].filter((work) => work !== '' && !found.has(work)),
    `lost ${when}`,
  ).toEqual([]);
}

async function play(steps): Promise<void> {
  const world = { pages: [], work: new Set(), words: 0, others: 0, full: [], refused: 0, rescued: [] };
  limitStorage(world);
  const first = newTab();
  goTo(first, LINK);
  await loadPage(world, first);
  for (const [name, tab, pick] of steps) {
    const page = world.pages[tab % world.pages.length];
    lookAt(page.tab);
    world.refused = 0;
    await ACTIONS[name](world, page, pick);
    // A reload or a new tab has put another page in front.
    const active = world.pages.find((one) => one.tab.globals.history === history);
    await settle(active);
    const { reason } = active.notSaved.getState();
    if (name in WRITES && world.refused > 0) expect(reason, `the warning after "${name}"`).toBe('full');
    const file = await active.allWork();
    // While only the database is full, the lab must manage without the file.
    if (reason !== undefined && world.full.includes('local')) world.rescued.push(file);
    expectAllWork(world, [file], `after "${name}"`);
  }
  world.full = [];
  for (const { tab } of world.pages) {
    lookAt(tab);
    tab.fire('pagehide');
    tab.unload();
  }
  expectAllWork(world, [await (await loadPage(world, newTab())).allWork()], 'when the browser was closed');
}

/** Cases that random runs have found. */
const FOUND = [
  // A copy that has been given a name is prepared work itself.
  [
    ['press a thing to try', 0, 0],
    ['name', 0, 0],
    ['press a thing to try', 0, 0],
  ],
  [
    ['name', 0, 0],
    ['edit', 0, 0],
    ['present', 0, 1],
  ],
  // A map that storage refused is written later, after another tab has saved its own under the same id.
  [
    ['duplicate the tab', 0, 0],
    ['fill the storage', 0, 1],
    ['make a course map', 0, 0],
    ['fill the storage', 0, 0],
    ['make a course map', 1, 0],
    ['answer homework', 0, 0],
  ],
];

it('keeps whatever was made and not deleted', { timeout: 0 }, async () => {
  const names = [...Object.keys(ACTIONS), 'edit', 'edit', 'name', 'name', 'make room'];
  const step = fc.tuple(fc.constantFrom(...names), fc.nat(2), fc.nat(11));
  const law = fc.property(fc.array(step, { maxLength: 60, size: 'max' }), play);
  const plugins = [
    fc.beforeEach(() => {
      vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
      startBrowser();
    }),
    fc.afterEach(() => {
      closeBrowser();
      vi.useRealTimers();
    }),
  ];
  await fc.assert(law, {
    plugins,
    examples: FOUND.map((steps) => [steps]),
    numRuns: FOUND.length + runCount(10),
    seed: Number(process.env.LIGHTCONE_SEED ?? 1),
    endOnFailure: true,
  });
});
