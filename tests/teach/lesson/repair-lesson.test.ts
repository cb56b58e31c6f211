/** Lessons as people type them, and the version of their file. */
import { describe, expect, it } from 'vitest';
import { formatProblem } from '../../../src/core/scenario/problems.ts';
import { isLesson } from '../../../src/teach/lesson/is-lesson.ts';
import { parseLesson } from '../../../src/teach/lesson/parse-lesson.ts';
import { printLesson } from '../../../src/teach/lesson/print-lesson.ts';

const CLEAN = `lesson: Who takes over?
level: going deeper
version: 2

---
run: raft/leader-crashes
at: 2.95s
until: 3.2s
speed: 0.1
view: cluster
highlight: S1, S4

The leader stops.

question: Does anybody lead afterwards?
- Yes
  right
- No
  right when no step role after 3s
reason: Four of five are still up.

---
run:
  - set heartbeat=50ms

Try it.

task: Crash S1.
may change: faults
solved when: crash on S1 in 1s..2s
`;

function read(text: string): string {
  const warnings: string[] = [];
  const parsed = parseLesson(text, (warning) => warnings.push(`warning: ${formatProblem(warning)}`));
  return [...(parsed.ok ? [printLesson(parsed.value)] : parsed.error.map(formatProblem)), ...warnings].join('\n');
}

function typed(clean: string, instead: string): string {
  expect(CLEAN).toContain(clean);
  return CLEAN.replace(clean, instead);
}

const SPELLINGS: Record<string, string[]> = {
  'lesson: ': ['Lesson: ', 'LESSON : ', 'lesson:', '\n\nlesson: ', '**lesson:** '],
  'level: going deeper': ['Level: Going Deeper', 'level: going\u00a0deeper.'],
  '---\nrun: raft': [
    '—\nrun: raft',
    '–\nrun: raft',
    '-----\nrun: raft',
    '***\nrun: raft',
    '---\nRun: Raft',
    '---\nrun: https://lab.example/#/raft',
  ],
  '---\nrun:\n': ['—\nrun:\n'],
  'at: 2.95s': ['At: 2.95s', 'at: 2.95 s', 'at: 2,95s', 'at:2.95s', 'at: @2.95s'],
  'until: 3.2s': ['Until: 3.2s', 'until : 3.2 sec', 'until：3.2s'],
  'speed: 0.1': ['Speed: 0,1', 'speed: 0.1x', 'speed: 1 / 10'],
  'view: cluster': ['View: Cluster', 'view: Cluster'],
  'highlight: S1, S4': ['Highlight: S1, S4', 'highlight: s1, s4', 'highlight: S1 and S4.'],
  'question:': ['Question:', '**Question:**'],
  '- Yes\n  right\n- No': [
    '* Yes\n  right\n* No',
    '• Yes\n  Right\n• No',
    '– Yes\nright\n– No',
    '1. Yes\n\tcorrect\n2. No',
    'a) Yes\n  (right)\nb) No',
  ],
  'right when no step role after 3s': ['Right when No step role after 3 s.'],
  'reason:': ['Reason:'],
  '  - set': ['  – set'],
  'task: Crash S1.\nmay change: faults\nsolved when': ['Task: Crash S1.\nMay change: Faults\nSolved when'],
  'crash on S1 in 1s..2s': ['Crash on S1 in 1s–2s'],
};

describe('a lesson as it is typed', () => {
  it.each(Object.entries(SPELLINGS).flatMap(([clean, others]) => others.map((other) => [other, clean])))(
    'may say %j for %j',
    (other, clean) => {
      expect(read(typed(clean, other))).toBe(CLEAN);
    },
  );

  it.each(
    Object.entries({
      'as it is printed': CLEAN,
      'in a fence': `Here it is:\n\`\`\`\n${CLEAN}\`\`\``,
      'quoted in a mail': CLEAN.replace(/^/gm, '> '),
      indented: CLEAN.replace(/^/gm, '    '),
      'as a word processor leaves it': CLEAN.replace(/^[a-z]/gm, (letter) => letter.toUpperCase())
        .replaceAll('---', '—')
        .replaceAll('\n', '\r\n\r\n'),
    }),
  )('may stand %s', (_, text) => {
    expect(isLesson(text)).toBe(true);
    expect(read(text)).toBe(CLEAN);
  });

  it('is no scenario that mentions a lesson', () => {
    expect(isLesson('# lesson: elections\nraft')).toBe(false);
  });

  it.each([
    'Question: who leads?',
    'Task: think first.',
    'Answer: S1',
    'Until: the leader stops',
    'version: 3',
    '1. One\n2. Two',
  ])('keeps the sentence %j as text', (sentence) => {
    const parsed = parseLesson(`lesson: A\n---\nrun: raft/a\n${sentence}`);
    expect(parsed).toMatchObject({ value: { steps: [{ text: sentence }] } });
  });

  it.each([
    ['Until: 3.2s', '\nUntil: 3.2s', 'line 5: "Until: 3.2s" is read as text: the field is written "until:"'],
    ['hilight: S4', 'hilight: S4', 'line 4: "hilight: S4" is read as text: the field is written "highlight:"'],
    ['One\n—\nTwo', 'One\n—\nTwo', 'line 5: "—" is read as text: a step begins with a line ---'],
    ['', 'at: 1s\n  More', 'line 4: the indented lines below "at:" are ignored'],
  ])('keeps the text %j of a valid lesson, with a warning', (text, written, warning) => {
    const lesson = `lesson: A\n---\nrun: raft/a\n${written}`;
    const parsed = parseLesson(lesson);
    expect(parsed).toMatchObject({ value: { steps: [{ text }] } });
    expect(read(lesson)).toContain(`warning: ${warning}`);
    expect(parsed.ok && parseLesson(printLesson(parsed.value))).toEqual(parsed);
    expect(parsed.ok && read(printLesson(parsed.value))).not.toContain('warning');
  });
});

describe('the version of a lesson', () => {
  it('may be left out', () => {
    expect(read(typed('version: 2\n', ''))).toBe(CLEAN);
  });

  it('is all that is said of a newer file', () => {
    expect(read(typed('version: 2', 'version: 3\nauthor: A'))).toBe(
      'line 3: this lesson was made by a newer Lightcone (version 3); this one reads up to version 2',
    );
  });
});
