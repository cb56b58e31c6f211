/** The command line repairs what the page repairs, and says so on standard error. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { encodeSealedLink } from '../../../src/core/scenario/link/link.ts';
import { parseText } from '../../../src/core/scenario/text/text.ts';
import { loadFor } from '../../../src/protocols/load-for.ts';
import { loaded, protocolOf } from '../../../src/protocols/loading.ts';
import { lightcone } from './lightcone.ts';

const EXERCISE = `custom duration=1s\n---\nexport default { task: { text: 'Choose a seed.', may: ['seed'] }, atEnd: { 'It ends': () => true } }`;
const folder = mkdtempSync(join(tmpdir(), 'lightcone-typed-'));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const run = (...args: string[]) => lightcone(args);

it.each([
  [() => file('slip.scenario', 'Raft duration=1 s\n@0.5s C1 write x=1,y=2'), 'warning: line 2: the value is "1,y=2"'],
  [() => '<https://lab.example/#v1/raft_duration=1s>.', 'warning: the link was damaged on its way'],
  [() => file('link.txt', 'https://lab.example/#/raft/start-up.\n'), 'warning: the link was damaged on its way'],
])(
  'simulate runs and warns: %#',
  (input, warning) => {
    const { status, stdout, stderr } = run('simulate', input(), '--until', '10');
    expect(stderr).toContain(warning);
    expect([status, JSON.parse(stdout).scenario.protocol]).toEqual([0, 'raft']);
  },
  60_000,
);

it('grade gives each learner a row, and marks the saved table as UTF-8', async () => {
  await loadFor(EXERCISE);
  const parsed = parseText(EXERCISE, loaded);
  const protocol = parsed.ok && protocolOf(parsed.value);
  const link = parsed.ok && protocol ? `https://lab.example/${encodeSealedLink(parsed.value, protocol)}` : '';
  const list = file('class.csv', `Name;Link\nJosé;"${link}"\nBo;\nCy;${link}.\nDi;"${link.slice(0, -20)}"\n`);
  const answers = [list, file('Ed.txt', `a${' '.repeat(200_000)}b`), file('Flo.pdf', '%PDF-1.7')];
  const marks = join(folder, 'marks.csv');
  const { status, stderr } = run('grade', file('exercise.scenario', EXERCISE), ...answers, '--csv', marks);
  expect([status, stderr]).toEqual([0, 'warning: Cy: the link was damaged on its way and has been repaired\n']);
  expect(readFileSync(marks, 'utf8').split('\r\n')).toEqual([
    '\ufeffname,solved,runs,held,claim,message,changed',
    'José,true,1,1,,,',
    'Bo,false,,,,line 3 of the list has no link to an answer,',
    'Cy,true,1,1,,,',
    expect.stringMatching(/^Di,false,.*cut short/),
    expect.stringMatching(/^Ed,false,.*no protocol/),
    expect.stringMatching(/^Flo.pdf,false,.*is a PDF document/),
    '',
  ]);
}, 60_000);
