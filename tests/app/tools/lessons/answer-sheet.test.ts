import { expect, it } from 'vitest';
import { NO_PROGRESS } from '../../../../src/app/document/open/lesson-progress.ts';
import { sheetOf } from '../../../../src/app/tools/class-answers/lesson-sheet.ts';
import { packCode } from '../../../../src/core/scenario/link/packing.ts';
import { unpackCode } from '../../../../src/core/scenario/link/unpacking.ts';
import { classTables, readSheets, sheetAddress, tablesToCsv } from '../../../../src/teach/answers/answer-sheet.ts';
import { parseLesson } from '../../../../src/teach/lesson/parse-lesson.ts';

const LESSON = `lesson: Two things, one table

---
run: raft/start-up

question: Which is right?
- This one
  right
- =That one

---
Nothing is asked here.

---
task: Make S1 crash.
solved when: crash on S1
`;

it('makes a table of the links of a class: a row a learner, a column a step that asks', async () => {
  const lesson = parseLesson(LESSON);
  if (!lesson.ok) throw new Error(JSON.stringify(lesson.error));
  const ann = sheetOf(lesson.value, { ...NO_PROGRESS, answers: { 0: 'a' }, right: [0], tasks: [2] }, 'Ann');
  const bob = sheetOf(lesson.value, { ...NO_PROGRESS, answers: { 0: 'b' } }, '=Bob, "B"');
  const links = await Promise.all([bob, ann, ann].map(sheetAddress));
  const { sheets, damaged } = await readSheets(
    `Bob: https://lab.example/${links[0]}\n<https://lab.example/${links[1]}>, ${links[2]} #/lesson/answers/AAAA`,
  );
  expect(damaged).toBe(1);
  expect(tablesToCsv(classTables(sheets)).split('\r\n')).toEqual([
    'lesson,learner,step 1,step 3,solved',
    '"Two things, one table","\'=Bob, ""B""",no: =That one,no,0',
    '"Two things, one table",Ann,yes,yes,2',
    '',
  ]);
});

const SHEET = { lesson: 'A', learner: 'Ann', steps: [{ step: 1, solved: true, given: 'Yes, of course' }] };

it('reads a link to answers as mail and chat deliver it', async () => {
  const link = `https://lab.example/${await sheetAddress(SHEET)}`;
  const texts = [
    `(${link}).`,
    `${link}?fbclid=a`,
    link.replace(/.{30}/g, '$&\r\n> '),
    encodeURIComponent(link),
    `Ann;"${link}";`,
  ];
  const read = await readSheets(`${texts.join('\nThanks\n')}\n${link.slice(0, -9)}\nBye`);
  expect(read).toEqual({ sheets: texts.map(() => SHEET), damaged: 1, newer: 0 });
});

it('gives a sheet a version, reads one without, and tells a newer one from a damaged one', async () => {
  const packed = (await sheetAddress(SHEET)).split('/').at(-1) ?? '';
  expect(unpackCode(packed)).toMatchObject({ value: expect.stringContaining('"version":1') });
  const links = [SHEET, { version: 2, answers: [] }].map(
    (sheet) => `#/lesson/answers/${packCode(JSON.stringify(sheet))}`,
  );
  expect(await readSheets(links.join('\n'))).toEqual({ sheets: [SHEET], damaged: 0, newer: 1 });
});

it('writes several lessons as one table with even rows', () => {
  const other = { lesson: 'B', learner: 'Bo', steps: [{ step: 2, solved: false, given: '' }] };
  expect(tablesToCsv(classTables([SHEET, other]))).toBe(
    'lesson,learner,step 1,step 2,solved\r\nA,Ann,yes,,1\r\nB,Bo,,no,0\r\n',
  );
});

/** One letter for each question: `r` is right, `-` is skipped, and any other is that wrong answer. */
const sheetWith = (learner: string, answers: string, question?: string) => ({
  lesson: 'A',
  learner,
  steps: [...answers].map((given, place) => ({
    step: place + 1,
    solved: given === 'r',
    ...(given === '-' ? { given: '', unmarked: 'skipped' } : { given, question }),
  })),
});
const csvRows = (...sheets) => tablesToCsv(classTables(sheets)).split('\r\n').slice(1, -1);

it('keeps the fuller sheet, whichever comes last', () => {
  const sheets = [sheetWith('Ann', 'rx'), sheetWith('Ann', 'r-')];
  for (const order of [sheets, sheets.toReversed()])
    expect(csvRows(...order)).toEqual(['A,Ann,yes,no: x,1,Includes another sheet from Ann.']);
});

it.each([
  ['José García', 'garcia jose'],
  ["Pat O'Brien", 'Pat O’Brien'],
  ['Pat O´Brien', 'Pat OBrien'],
  ['Łukasz Nowak', 'nowak lukasz'],
  ['Anne-Marie K. Weiß', 'Anne Marie K Weiss'],
])('gives %s and %s one row, which names both', (one, other) => {
  expect(csvRows(sheetWith(one, 'rr'), sheetWith(other, 'r-'))).toEqual([
    `A,${one},yes,yes,2,Includes another sheet from ${other}.`,
  ]);
});

it.each([
  ['12-34', '34-12'],
  ['1.23', '12.3'],
  ['李明', '李华'],
])('tells %s from %s', (one, other) => {
  expect(csvRows(sheetWith(one, 'r'), sheetWith(other, 'r'))).toEqual([`A,${one},yes,1`, `A,${other},yes,1`]);
});

it.each([
  [sheetWith('Li Wei', 'rx'), sheetWith('Li Wei', 'rr')],
  [sheetWith('Li Wei', 'r-'), sheetWith('Wei Li', '-r')],
  [sheetWith('Łukasz', 'rr', '1.1'), sheetWith('Lukasz', 'r-', '2.2')],
])('keeps sheets with one name and other answers side by side, and says so: %#', (one, other) => {
  const noted = expect.stringContaining('Same name as another row');
  expect(csvRows(one, sheetWith('Bo', 'rr'), other)).toEqual([noted, noted, 'A,Bo,yes,yes,2,']);
});
