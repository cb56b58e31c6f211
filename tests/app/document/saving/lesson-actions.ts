/** What a teacher does in the lesson editor, for the law that tries to lose work. */
import { expect } from 'vitest';

export const EDITOR_CODE = [
  () => import('../../../../src/app/tools/lesson-editor/draft.ts'),
  () => import('../../../../src/app/tools/lesson-editor/keep-draft.ts'),
  () => import('../../../../src/app/tools/lesson-editor/open-draft.ts'),
  () => import('../../../../src/app/tools/lesson-editor/switches.ts'),
];

const KINDS = ['none', 'process', 'link', 'event'];
const STEP = { text: '', run: { kind: 'text', text: 'lamport' }, look: {} };

const newWord = (world) => `Work${++world.words}`;
/** A version of a lesson is known by the words in its file. */
const versionOf = (page) => (page.textOf(page.currentDraft().lesson).match(/Work\d+/g) ?? []).join(' ');

/** Goes on with the tab's lesson, or begins one. The law keeps its own history of the versions. */
async function openEditor(page): Promise<void> {
  if (page.versions !== undefined) return;
  if (sessionStorage.getItem('lightcone.writing') === null) (await page.writingAt('#/write')).openLesson();
  else await page.reopenDraft();
  if (page.currentStep() === undefined) page.rearrange([STEP], 0);
  page.versions = { past: [], future: [] };
}

/** `act` takes the lesson from one version to another, on purpose. */
const inEditor = (act) => async (world, page, pick) => {
  // Code that loads late belongs to the page that was loaded last.
  if (page !== world.pages[0]) return;
  await openEditor(page);
  const before = versionOf(page);
  act(world, page, pick);
  world.work.delete(before);
  world.work.add(versionOf(page));
  await page.saveDraftNow();
};

function oneChange(page, act: () => void): void {
  page.versions = { past: [...page.versions.past, versionOf(page)], future: [] };
  act();
}

function type(world, page, put: (text: string) => void): void {
  const word = newWord(world);
  oneChange(page, () => {
    for (let length = 1; length <= word.length; length += 1) page.whileTyping(() => put(word.slice(0, length)));
    page.endTyping();
  });
}

function travel(page, from: string, to: string, press: () => void): void {
  const expected = page.versions[from].pop();
  if (expected === undefined) return;
  page.versions[to].push(versionOf(page));
  press();
  expect(versionOf(page), `the lesson from its ${from}`).toBe(expected);
}

const typeTitle = (world, page) => type(world, page, (title) => page.changeLesson({ title }));
const typeText = (world, page) => type(world, page, (text) => page.changeStep((step) => ({ ...step, text })));
const undo = (_, page) => travel(page, 'past', 'future', page.undoChange);
const redo = (_, page) => travel(page, 'future', 'past', page.redoChange);

function addStep(_, page): void {
  const { steps } = page.currentDraft().lesson;
  oneChange(page, () => page.rearrange([...steps, STEP], steps.length));
}

function writeChoices(world, page): void {
  const choices = [
    { text: newWord(world), right: true },
    { text: '', reason: newWord(world) },
    { text: newWord(world) },
  ];
  const question = { question: newWord(world), reason: newWord(world), choices };
  oneChange(page, () => page.changeStep((step) => ({ ...step, question })));
}

function switchAndBack(world, page, pick): void {
  writeChoices(world, page);
  const written = versionOf(page);
  for (const kind of [KINDS[pick % KINDS.length], 'choices'])
    oneChange(page, () => page.changeStep((step) => page.withKind(step, kind, '')));
  expect(versionOf(page), 'the choices after a change of kind').toBe(written);
}

export const LESSON_ACTIONS = {
  'lesson: type': inEditor((world, page, pick) => (pick % 2 === 0 ? typeTitle : typeText)(world, page)),
  'lesson: add a step': inEditor(addStep),
  'lesson: write choices': inEditor(writeChoices),
  'lesson: change the kind, and back': inEditor(switchAndBack),
  'lesson: undo': inEditor(undo),
  'lesson: redo': inEditor(redo),
  'lesson: write, undo and redo': inEditor((world, page) => {
    for (const act of [addStep, typeText, typeTitle, undo, undo, redo]) act(world, page);
  }),
};
