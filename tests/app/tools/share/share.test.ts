/** The addresses that Share writes, and where they open. */
import { describe, expect, it } from 'vitest';
import { frameHtml, lessonAddress, runAddress } from '../../../../src/app/tools/share/addresses.ts';
import { present } from '../../../../src/core/base/assert.ts';
import { atOnce } from '../../../../src/core/base/at-once.ts';
import { ok } from '../../../../src/core/base/result.ts';
import { repairPath } from '../../../../src/core/scenario/repair/repair-link.ts';
import { openLink } from '../../../../src/node/api/open-scenario.ts';
import { createSession } from '../../../../src/store/session/session.ts';
import { seekMoment } from '../../../../src/store/stepping.ts';
import { moments } from '../../../../src/story/moments/moments.ts';
import { itemOfLink } from '../../../../src/teach/course/read-item.ts';
import { ourLessons } from '../../../../src/teach/lesson/our-lessons.ts';

const PATH = '#/raft/leader-crashes';

describe('the address of a run', () => {
  it('is its gallery path while it is unchanged', async () => {
    const run = await openLink(PATH);
    expect(runAddress(run)).toEqual(ok(PATH));
    expect(runAddress(run, undefined, 'figure-of-another-protocol')).toEqual(ok(PATH));
    expect(runAddress(run, 2_900_500, 'timeline')).toEqual(ok(`${PATH}~t=2900.5&view=timeline`));
  });

  it('holds the scenario once that is changed', async () => {
    const run = await openLink(PATH);
    const scenario = { ...run.scenario, faults: [] };
    const address = runAddress({ ...run, scenario }, 1000);
    const opened = await openLink(address.ok ? address.value : '');
    expect([opened.scenario, opened.view]).toEqual([scenario, { at: 1000 }]);
  });
});

describe('a gallery path with a view', () => {
  it.each([
    ['~moment=3', { moment: 3 }],
    ['~t=2900.5&view=logs', { at: 2_900_500, view: 'logs' }],
    ['~moment=3&t=5', { at: 5000 }],
    ['~moment=0', {}],
    ['~view=logs&amp;moment=3).', { moment: 3, view: 'logs' }],
    ['%7Emoment%3D3%26view%3Dlogs', { moment: 3, view: 'logs' }],
    ['~moment=3&utm_source=mail', { moment: 3 }],
  ])('reads %s', async (ending, view) => {
    const opened = await openLink(PATH + ending);
    expect([opened.galleryPath, opened.view]).toEqual([PATH, view]);
  });

  it('needs no repair, and can be pasted into a course map', () => {
    const link = `${PATH}~t=5&view=logs`;
    expect(repairPath(link)).toBe(link);
    expect(itemOfLink(link)).toEqual({ kind: 'run', name: 'raft/leader-crashes' });
  });

  it('opens at its moment, or says that there is none', async () => {
    const { scenario, protocol } = await openLink('#/dns/walk');
    const session = createSession(scenario, protocol);
    expect(atOnce(seekMoment(session, 3))).toBe(true);
    const all = moments(session.getState().simulation);
    expect(session.getState()).toMatchObject({ cursor: all[2]?.at });
    expect(atOnce(seekMoment(session, 12))).toBe(false);
    expect(session.getState().cursor).toBe(all.at(-1)?.at);
  });
});

it('names a step by its lasting id, not by its place', () => {
  const original = present(ourLessons[0], 'a lesson').lesson;
  const lesson = { ...original, steps: original.steps.map((step, place) => ({ ...step, stepId: 40 - place })) };
  expect(lessonAddress({ lesson, address: ok('#/lesson/a/b') }, 1)).toEqual(ok('#/lesson/a/b/39'));
});

it('keeps a title as text in the HTML of a frame', () => {
  expect(frameHtml('https://a.example/?embed&lang=es', '"><b>', 540)).toContain(
    'src="https://a.example/?embed&amp;lang=es" title="&quot;&gt;&lt;b&gt;"',
  );
});
