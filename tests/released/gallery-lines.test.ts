/** Lessons and scripts name a gallery run, and then change its lines or its seed. */
import { expect, it } from 'vitest';
import { openGalleryRun } from '../../src/app/document/catalog/gallery-runs.ts';
import { galleryText } from '../../src/app/tools/lessons/gallery-text.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { openLink } from '../../src/node/api/open-scenario.ts';
import { runTextAt } from '../../src/teach/lesson/step-run.ts';

const PATH = 'raft/leader-crashes';
const RELEASED = 'raft seed=42\ntitle "The leader crashes"\n@1s..9.5s every=300ms C1 write x\n@3s..6s crash S4';

it.each([
  ['@3s..6s crash S4', '@3s..4s crash S4'],
  ['raft seed=42', 'raft seed=7'],
])('a lesson that replaces "%s" gets the text that it always got', (before, after) => {
  const steps = [
    { run: { kind: 'gallery', path: PATH } },
    { run: { kind: 'edit', lines: [`- ${before}`, `+ ${after}`] } },
  ];
  expect(runTextAt({ steps }, 1, galleryText)).toEqual({ ok: true, value: RELEASED.replace(before, after) });
});

it('a script gets the process, and the page gets the role', async () => {
  const print = ({ scenario, protocol }) => printText(scenario, protocol);
  expect(print(await openLink(`#/${PATH}`))).toContain('@3s..6s crash S4');
  expect(print(openGalleryRun(...PATH.split('/')))).toContain('@3s..6s crash leader');
});
