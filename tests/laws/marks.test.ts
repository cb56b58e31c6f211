/** Any event of any run can be marked, and the marks reach the pictures. */

import { expect, it } from 'vitest';
import { MAX_MARK_LENGTHS } from '../../src/core/scenario/limits.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { rewind } from '../../src/core/sim/engine/simulation.ts';
import { figureSvg } from '../../src/media/picture-file.ts';
import { eventQuery, momentQuery } from '../../src/story/marks/mark-query.ts';
import { findTarget, placedMarks } from '../../src/story/marks/placed-marks.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';
import { picker } from '../support/random-clicks.ts';
import { casesPerProtocol } from '../support/run-count.ts';
import { labProtocols } from '../support/tested-protocols.ts';

const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);
const size = { width: 1200, height: 680 };

it.each(labProtocols)('$id finds the marked events again', ({ id, gallery }) => {
  const pick = picker(SEED, id);
  const run = galleryRun(`${id}/${pick(gallery).path}`);
  const events = [...Array(Math.min(run.trace.length, 2000)).keys()];
  for (let count = 0; count < casesPerProtocol(6); count += 1) {
    const kind = pick([...new Set(events.map((one) => run.trace.kind(one)))]);
    const event = pick(events.filter((one) => run.trace.kind(one) === kind));
    const query = eventQuery(run, event);
    expect(findTarget(run, query), query).toBe(event);
    expect(query.length, query).toBeLessThanOrEqual(MAX_MARK_LENGTHS.query);
  }
});

it.each(labProtocols)('$id draws an own sentence and a note, with a process hidden', ({ id, gallery }) => {
  const pick = picker(SEED, id);
  const { path } = pick(gallery);
  const plain = galleryRun(`${id}/${path}`);
  const moment = pick(moments(plain));
  const at = momentQuery(plain, moment);
  const [noted, hidden] = [pick(plain.trace.lanes), pick(plain.trace.lanes)];
  const marks = [
    { kind: 'say', at, text: 'Mysentence' },
    { kind: 'hide', at, on: hidden },
    { kind: 'note', at, on: noted, text: 'Mynote' },
  ];
  const [run] = rewind(plain, { ...plain.scenario, marks });
  expect(moments(run).map((one) => one.at)).toEqual(moments(plain).map((one) => one.at));
  for (const figure of ['scene', 'timeline']) {
    const svg = figureSvg(run, moment.at, { figure, size, theme: 'light', hasCaption: true });
    const found = ['Mysentence', 'Mynote', 'NaN'].filter((word) => svg.includes(word));
    expect(found, `${path} ${figure} ${at} ${noted} ${hidden}`).toEqual(['Mysentence', 'Mynote']);
  }
});

it.each(
  labProtocols.flatMap(({ id, gallery }) =>
    gallery.filter(({ marks }) => marks).map(({ path, marks }) => [`${id}/${path}`, marks]),
  ),
)('%s has the events of all its marks, and drops them after an edit', (name, marks) => {
  const run = galleryRun(name);
  expect(placedMarks(run)).toHaveLength(marks.length);
  expect(placedMarks(runText(printText({ ...run.scenario, seed: 987 }, run.protocol)))).toEqual([]);
});
