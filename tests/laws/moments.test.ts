/** Every run is told in a few short moments that end with its outcome. */
import { describe, expect, it } from 'vitest';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { aboutOf } from '../../src/story/moments/about.ts';
import { focusOf } from '../../src/story/moments/focus.ts';
import { processesIn } from '../../src/story/moments/labels.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { withNames } from '../../src/story/names.ts';
import { originOf } from '../../src/story/origin.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { everyOther } from '../support/run-count.ts';
import { isBoundBy, protocols } from '../support/tested-protocols.ts';

function expectTold(run) {
  const all = moments(run, run.reached);
  // Each fault is told. After an edit, each fault's start and end begins an episode with moments of its own.
  const { isEdited, gallery } = originOf(run);
  const { length: faults } = run.scenario.faults;
  const most = gallery?.stops && !isEdited ? Math.max(9, 5 + faults) : 9 + 6 * (faults + 1);
  expect(all.length).toBeLessThanOrEqual(most);
  expect(all.at(-1)).toMatchObject({ at: run.reached, event: undefined });
  expect(all.at(-1).result === 'broken').toBe(run.verdicts.some(({ holds }) => holds === false));
  for (const [index, moment] of all.entries()) {
    expect(moment.at).toBeGreaterThan(all[index - 1]?.at ?? -1);
    expect(`${moment.title}. ${moment.text}`).not.toMatch(/undefined|NaN|\[object| {2}|^\./);
    expect(JSON.stringify(moment), 'write this text with say`…`').not.toMatch(/<\/?(now|settled|fault)>/);
    // An id without a digit, such as `root`, may also be a word.
    const named = processesIn(run, [moment.text]).filter((id) => /\d/.test(id));
    expect(
      named.filter((id) => !aboutOf(run, moment).processes.includes(id)),
      `write this text with say\`…\`: ${moment.text}`,
    ).toEqual([]);
    for (const { send } of focusOf(run, moment).messages) expect(run.trace.at(send)).toBeLessThanOrEqual(moment.at);
  }
  return all;
}

describe.each(protocols)('the moments of $id', (one) => {
  const { id, gallery } = one;
  const hasSentences = isBoundBy('tell', one);

  it.each(gallery)('fit the player in $path', ({ path }) => {
    const run = galleryRun(`${id}/${path}`);
    for (const { text, title, result } of expectTold(run)) {
      if (!hasSentences) continue;
      expect(withNames(run, title).length, `shorten the title "${title}"`).toBeLessThanOrEqual(30);
      if (result !== 'broken') expect(withNames(run, text).length, `shorten "${text}"`).toBeLessThanOrEqual(160);
    }
  });

  it('are at least three in the first run, and are told wherever it ends or a process crashes', () => {
    const run = galleryRun(`${id}/${gallery[0].path}`);
    const { scenario, protocol } = run;
    const all = moments(run);
    if (hasSentences) expect(all.length, 'let `tell` tell more events of the first run').toBeGreaterThanOrEqual(3);
    for (const [index, { at }] of everyOther([...all.slice(0, -1).entries()])) {
      const crash = { kind: 'crash', at, process: scenario.processes[index % scenario.processes.length] };
      expectTold(runToEnd({ ...scenario, duration: at + 1 }, protocol));
      expectTold(runToEnd({ ...scenario, faults: [...scenario.faults, crash] }, protocol));
    }
  });
});

it('a protocol without sentences of its own is told too', () => {
  const { scenario, protocol } = galleryRun('mutex/central');
  const run = runToEnd({ ...scenario }, { ...protocol, tell: undefined, listing: undefined, outcome: undefined });
  expect(expectTold(run).length).toBeGreaterThanOrEqual(4);
});
