/** What figures make of a run that is too long to be read or drawn in one go. */

import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../src/core/model/scenario.ts';
import { followScan, type Scan, scanned } from '../../src/core/model/trace/scan.ts';
import { begin, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { checkedPage, pageAround } from '../../src/draw/history/checked-page.ts';
import { partOf } from '../../src/draw/scene/clocks/clock-track.ts';
import { courseOf } from '../../src/draw/scene/clocks/course.ts';
import { outline, pageAt, spaced } from '../../src/draw/scene/xy-chart/thinned.ts';
import { walkFlights } from '../../src/draw/timeline/messages/flights.ts';
import { scanCaches } from '../../src/protocols/dns/figures/cache-history.ts';
import { periods } from '../../src/protocols/lease/figures/timeline.ts';
import { stepsIn } from '../../src/protocols/ntp/algorithm/messages.ts';
import { advanceFor } from '../../src/store/advance.ts';
import { runText } from '../support/gallery-run.ts';

it.each<[string, (scenario: Scenario) => Scan<unknown>]>([
  ['dns\n@100ms..5s every=300ms C1 read www', scanCaches],
  ['lease', periods],
])('reads the same in pieces as in one go: %s', (text, begin) => {
  const { trace, scenario } = runText(text);
  const follow = followScan(() => begin(scenario));
  for (const share of [0.1, 0.35, 0.8, 0.4, 1]) {
    const events = Math.floor(trace.length * share);
    expect(follow(trace, events, () => true).result).toEqual(scanned(begin(scenario), trace, events));
  }
});

it('keeps the peaks of a curve, a rare kind of mark, and the end of the run', () => {
  expect(outline([3, 4, 9, 5, 0, 2, 1], () => 0, Number)).toEqual([3, 9, 0, 1]);
  expect(spaced([0, 2, 3, 4, 10], Number, 10, (mark) => mark % 2)).toEqual([0, 3, 10]);
  expect(pageAt(70, 70, 30)).toEqual({ from: 40, to: 70 });
});

it('counts the operations of a page from its first, and their places from the start of the history', () => {
  const order = [10, 2000, 4000].map((operation) => ({ operation, at: 0 }));
  expect(
    checkedPage({ verdict: 'violated', message: '', conflict: [2001], longest: [order] }, pageAround(2001, 5000)),
  ).toMatchObject({ first: 1750, places: [2], verdict: { conflict: [251], longest: [[{ operation: 250 }]] } });
  expect(pageAround(900, 1000)).toBe(0);
});

describe('in a run of many chunks', () => {
  const run = runText('ntp processes=9 duration=200s\nnetwork loss=5%\n@1s drift S3 ppm=400');
  const { trace, reached } = run;
  const ids = Array.from({ length: trace.length }, (_, id) => id);
  const adjustments = ids.filter((id) => trace.kind(id) === 'step' && trace.word(id) === 'adjust');

  it('the quick searches find what asking each event finds, and nothing beyond a prefix', () => {
    expect(trace.length).toBeGreaterThan(9000);
    expect(trace.prefix(5000).steps('adjust', 1023)).toEqual(adjustments.filter((id) => id >= 1023 && id < 5000));
    for (const first of [0, 1023, 1024, 4990])
      for (const kind of ['lost', 'fault', 'crash'] as const)
        expect(trace.prefix(5000).next(kind, first)).toBe(
          ids.slice(first, 5000).find((id) => trace.kind(id) === kind) ?? 5000,
        );
  });

  it('steps are read from the one before a moment on, or the latest alone', () => {
    const own = adjustments.filter((id) => trace.lane(id) === 2);
    const found = (part: object) => stepsIn('adjust', trace, { process: 'S3', ...part }).map(({ id }) => id);
    expect(found({})).toEqual(own);
    expect(found({ latest: 3 })).toEqual(own.slice(-3));
    expect(found({ since: trace.at(own[10] ?? 0) })).toEqual(own.slice(9));
  });

  it('a stretch of a clock is the same whether or not its past was listed', () => {
    const [from, to] = [60e6, 120e6];
    const [whole = [], late = []] = [0, from].map((since) => courseOf(trace, 'S3', to, since));
    const shown = (course: typeof whole) =>
      partOf({ process: 'S3', course, certainty: [], marks: [] }, from, to).course;
    expect(late.length).toBeLessThan(whole.length);
    expect(shown(late)).toEqual(shown(whole));
  });

  it('every message is visited, in several pieces', () => {
    const ends: number[] = [];
    const pieces = [...walkFlights(trace, { from: 0, to: reached }, reached, (_, end) => ends.push(end))];
    expect(pieces.length).toBeGreaterThan(3);
    expect(ends.filter((end) => end >= 0)).toEqual(ids.filter((id) => ['receive', 'lost'].includes(trace.kind(id))));
  });

  it('a slow machine, which takes more keyframes, sees the same worlds', () => {
    let clock = 0;
    let slow = begin(run.scenario, run.protocol);
    while (slow.status === 'running') slow = advanceFor(slow, reached, 5, () => (clock += 20));
    const seen = (one: typeof run) =>
      [150e6, 7e6, 99e6].map((at) =>
        worldAt(one, at).processes.map(({ snapshot, clock, timers }) => [snapshot.context, clock, timers]),
      );
    expect(slow.trace.length).toBe(trace.length);
    expect(seen(slow)).toEqual(seen(run));
  });
});
