/** The score of a lesson, and its package for an LMS. */

import { unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { NO_PROGRESS } from '../../../../src/app/document/open/lesson-progress.ts';
import { scoreOf } from '../../../../src/app/tools/lms/score.ts';
import { scormPackage } from '../../../../src/app/tools/lms/scorm-package.ts';
import { withOpening } from '../../../../src/app/tools/lms/whole-lab.ts';
import { atOnce } from '../../../../src/core/base/at-once.ts';
import { parseLesson } from '../../../../src/teach/lesson/parse-lesson.ts';

const LESSON = `lesson: Two things to do

---
run: raft/start-up

question: Which is right?
- This one
  right
- That one

---
task: Make S1 crash.
solved when: crash on S1
`;

describe('the score', () => {
  it('is the share of right answers and solved tasks', () => {
    const lesson = parseLesson(LESSON);
    if (!lesson.ok) throw new Error(JSON.stringify(lesson.error));
    expect(scoreOf(lesson.value, NO_PROGRESS)).toBe(0);
    expect(scoreOf(lesson.value, { ...NO_PROGRESS, right: [0] })).toBe(0.5);
    expect(scoreOf(lesson.value, { ...NO_PROGRESS, right: [0], tasks: [1] })).toBe(1);
    expect(scoreOf(lesson.value, { ...NO_PROGRESS, right: [0, 1, 7] })).toBe(0.5);
  });
});

describe('SCORM 1.2', () => {
  it('has a package with a manifest that names the page', async () => {
    const page = `${withOpening('<meta name="lightcone-opens" content="">', '?embed#/lesson/v1/a"b')}${'x'.repeat(300_000)}`;
    const zip = unzipSync(new Uint8Array(await atOnce(scormPackage('Cut & <run>\u0007', 'abc', page)).arrayBuffer()));
    const text = (name: string) => new TextDecoder().decode(zip[name]);
    expect(text('index.html')).toBe(page);
    expect(page).toContain('content="?embed#/lesson/v1/a&quot;b"');
    expect(text('imsmanifest.xml')).toContain('<title>Cut &amp; &lt;run&gt;\ufffd</title>');
    expect(text('imsmanifest.xml')).toContain('adlcp:scormtype="sco" href="index.html"');
  });
});
