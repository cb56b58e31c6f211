/** Course maps as files and links: ours, and those that people write, save and send. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { packCode } from '../../../src/core/scenario/link/packing.ts';
import { formatProblem } from '../../../src/core/scenario/problems.ts';
import { repairPath } from '../../../src/core/scenario/repair/repair-link.ts';
import { kindOf } from '../../../src/interop/file-kind.ts';
import { fileText } from '../../../src/interop/file-text.ts';
import {
  type Course,
  EMPTY_COURSE,
  itemAddress,
  MAX_COURSE_BYTES,
  printCourse,
} from '../../../src/teach/course/course.ts';
import { packCourse, unpackCourse } from '../../../src/teach/course/course-link.ts';
import * as edit from '../../../src/teach/course/edit-course.ts';
import { parseCourse } from '../../../src/teach/course/parse-course.ts';

const TEXT = `course: Systèmes répartis
version: 1
by: Autumn term
note: Mondays.
note:
note: lecture 9: this line is no field

lecture 1: Locks
note: Read https://example.org first.
topic: fencing
lesson: lease/who-holds-it
run: v1/raft_seed=7;title_%22Mine%22~t=20

lecture 3: Raft
run: raft/leader-crashes
lacks: Zab
`;

function read(text: string): Course {
  const parsed = parseCourse(text);
  if (!parsed.ok) throw new Error(parsed.error.map(formatProblem).join('; '));
  return parsed.value;
}

const problemIn = (result: ReturnType<typeof parseCourse>) =>
  result.ok ? '' : result.error.map(formatProblem).join('; ');
const CLEAN = read(TEXT);

describe('the file of a map', () => {
  it('is printed as it was read', () => {
    expect(printCourse(CLEAN)).toBe(TEXT);
    expect(CLEAN.chapters.map(({ number, items }) => [number, items.map(itemAddress)])).toEqual([
      [1, ['#/topic/fencing', '#/lesson/lease/who-holds-it', '#v1/raft_seed=7;title_%22Mine%22~t=20']],
      [3, ['#/raft/leader-crashes']],
    ]);
  });

  it('keeps whatever is typed into a title or a note out of its structure', async () => {
    const pieces = fc.constantFrom('\n', '\r', '\u2028', ' ', 'topic: raft', 'lecture 2:', '#', '//', '> ', '<b>', 'é');
    const text = fc.array(pieces).map((some) => some.join(''));
    const words = (typed: string) => typed.split(/\s+/).filter(Boolean);
    await fc.assert(
      fc.property(text, text, (title, note) => {
        const { chapters } = read(printCourse(edit.changeChapter(edit.addChapter(EMPTY_COURSE), 0, { title, note })));
        expect(chapters.map((one) => [words(one.title), words(one.note), one.items])).toEqual([
          [words(title), words(note), []],
        ]);
      }),
      { seed: 1 },
    );
  });

  it.each<[string, string]>([
    ['with a byte-order mark and CRLF', `\ufeff${TEXT.replaceAll('\n', '\r\n')}`],
    ['indented, with blanks at the ends', TEXT.replace(/^.*$/gm, '\t $&\u00a0')],
    ['with capitals and bullets', TEXT.replace('topic: fencing', '- Topic : Fencing').replace('course', 'Course')],
    ['quoted in a mail', TEXT.replace(/^/gm, '> ')],
    ['in a code fence', `Here is my map:\n\`\`\`text\n${TEXT}\`\`\`\nBye`],
    ['with wrapped lines', TEXT.replace('Read https', 'Read\nhttps').replace('title_', 'tit\nle_')],
    ['with a comment and no version', `# draft\n${TEXT.replace('version: 1\n', '')}`],
    ['with a word processor’s dash', TEXT.replace('leader-crashes', 'leader–crashes')],
    [
      'with links for names',
      TEXT.replace('lease/who-holds-it', 'https://a.example/#/lesson/lease/who-holds-it/2').replace(
        'v1/',
        'https://a.example/#v1/',
      ),
    ],
    ['as UTF-16', decoded(Buffer.from(`\ufeff${TEXT}`, 'utf16le'))],
  ])('is the same %s', (_, text) => {
    expect(kindOf(text)).toBe('course');
    expect(read(text)).toEqual(CLEAN);
  });

  it.each<[string, string]>([
    ['raft seed=1', 'begins with "course:"'],
    ['course: A\nversion: 2\nweek: 1', 'newer Lightcone (version 2)'],
    ['course: A\nlecture: B\ntopc: raft', 'did you mean "topic"'],
    ['course: A\nlecture: B\nrun: v1/raft\n\nRegards', 'line 5: "Regards…" is no field of a lecture'],
    ['course: A\ntopic: raft', 'line 2: "topic" is no field before the first chapter or lecture'],
    ['course: A\nlecture 2: B\nlecture 2: C', 'line 3: lecture 2 comes after lecture 2'],
    ['course: A\nlecture: B\nrun: javascript:alert(1)', 'line 3: "javascript:alert(1)" is no run'],
    ['course: A\nlecture: B\nlesson: https://example.org/a', 'is no lesson'],
    ['course: A\nlecture: B\nrun: //example.org', 'is no run'],
    [`course: ${'A'.repeat(201)}`, 'longer than 200 characters'],
    [`course: A\nnote: ${'A'.repeat(4001)}`, 'longer than 4000 characters'],
    [`course: A\n${'lecture: B\n'.repeat(101)}`, 'more than 100 chapters'],
    [`course: A\nlecture: B\n${'topic: raft\n'.repeat(501)}`, 'more than 500'],
    [`course: A\nlecture: B\n${'run: v1/raft\n'.repeat(101)}`, 'more than 100 runs and lessons of its own'],
    [`course: A\nlecture: B\nrun: v1/${'a'.repeat(17_000)}`, 'longer than 16 KiB'],
    [`course: A${'\n'.repeat(20_000)}`, 'more than 20000 lines'],
    [`course: A\n#${'a'.repeat(MAX_COURSE_BYTES)}`, 'longer than 256 KiB'],
  ])('is refused with the cause, case %#', (text, cause) => {
    expect(problemIn(parseCourse(text))).toContain(cause);
  });

  it('leads only into the lab, whatever stands before the # of a link', () => {
    const { chapters } = read('course: A\nlecture: B\nrun: javascript:alert(1)//#/raft/start-up');
    expect(chapters[0]?.items.map(itemAddress)).toEqual(['#/raft/start-up']);
  });
});

function decoded(bytes: Uint8Array): string {
  const text = fileText(bytes);
  return text.ok ? text.value : '';
}

describe('the link of a map', () => {
  const name = packCourse(CLEAN);

  it('holds all of it, also after a mail has wrapped it and put a full stop behind it', () => {
    const mailed = `#/course/${name.slice(0, 40)}%0A${name.slice(40)}).`;
    expect(unpackCourse(repairPath(mailed).slice('#/course/'.length))).toEqual({ ok: true, value: CLEAN });
  });

  it('is refused wherever it is cut', () => {
    for (let end = 3; end < name.length - 1; end += 1)
      expect(problemIn(unpackCourse(name.slice(0, end)))).toContain('cut short');
  });

  it('is refused if it is newer, or unpacks to too much', () => {
    expect(problemIn(unpackCourse(name.replace('v1', 'v2')))).toContain('newer Lightcone');
    expect(problemIn(unpackCourse(`v1/${packCode('a'.repeat(2 * MAX_COURSE_BYTES))}`))).toContain(
      'longer than 256 KiB',
    );
  });
});

describe('editing a map', () => {
  const outline = ({ chapters }: Course) =>
    chapters.map(({ number, title, items }) => `${number} ${title} ${items.map(({ kind }) => kind)}`);

  it('numbers the lectures again when one is moved or removed', () => {
    expect(outline(edit.moveChapter(CLEAN, 1, 0))).toEqual(['1 Raft run', '2 Locks topic,lesson,run']);
    expect(outline(edit.removeChapter(CLEAN, 0))).toEqual(['1 Raft run']);
  });

  it('moves an item within its lecture, and past its end into the next', () => {
    const moved = (chapter: number, item: number, step: -1 | 1) => {
      const to = edit.stepFrom(CLEAN, { chapter, item }, step);
      return to && outline(edit.moveItem(CLEAN, { chapter, item }, to));
    };
    expect(moved(0, 0, 1)).toEqual(['1 Locks lesson,topic,run', '3 Raft run']);
    expect(moved(0, 2, 1)).toEqual(['1 Locks topic,lesson', '3 Raft run,run']);
    expect(moved(1, 0, -1)).toEqual(['1 Locks topic,lesson,run,run', '3 Raft ']);
    expect([moved(0, 0, -1), moved(1, 0, 1)]).toEqual([undefined, undefined]);
  });
});
