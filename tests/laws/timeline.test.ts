/** At any moment of a randomly clicked run, the timeline is readable and agrees with the trace. */

import { describe, expect, it } from 'vitest';
import { contains, overlaps, padded } from '../../src/core/base/geometry.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { passingWorld } from '../../src/core/sim/engine/simulation.ts';
import { placedFaults } from '../../src/draw/timeline/faults/fault-clips.ts';
import { stretchesIn } from '../../src/draw/timeline/lanes/epochs.ts';
import { leadingRole } from '../../src/story/leading-role.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { clickedRun } from '../support/clicked-runs.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';
import { picker } from '../support/random-clicks.ts';
import { casesPerProtocol } from '../support/run-count.ts';
import { labProtocols } from '../support/tested-protocols.ts';
import { timelineOf } from '../support/timeline.ts';
import { misleading } from './timeline-truths.ts';

const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);
const VIEWS = [
  {},
  { standsAlone: true },
  { width: 374, height: 440 },
  { width: 640, height: 400 },
  { clocks: 'vector' },
];

function unreadable({ texts, layers, state, stateTexts, input, left, laneArea: { scale, rows } }) {
  return [
    ...(/NaN|undefined|Infinity|:null/.exec(JSON.stringify([layers, state])) ?? []),
    ...illegible(texts, scale.width, rows.height),
    ...illegible(stateTexts, input.width - left - scale.width, rows.height),
  ];
}

function illegible(texts, width, height) {
  const frame = padded({ x: 0, y: 0, width, height }, 1);
  return [
    ...texts.filter(({ box }) => !contains(frame, box)).map(({ text }) => `cut off: ${text}`),
    ...texts.flatMap((a, index) =>
      texts
        .slice(index + 1)
        .filter((b) => overlaps(padded(a.box, -0.5), b.box))
        .map((b) => `${a.text} covers ${b.text}`),
    ),
  ];
}

function untrue(run, at, { laneArea }) {
  const { trace, scenario, protocol, verdicts } = run;
  const { spacing, folds, flights } = laneArea.excerpt;
  const landmarks = [
    ...placedFaults(scenario.faults, trace).filter(({ kind }) => kind !== 'trigger'),
    ...verdicts.filter(({ holds }) => holds === false),
  ];
  const { kind } = stretchesIn(laneArea, { from: at, to: at }).at(-1) ?? {};
  const leaders = passingWorld(run, at).processes.filter(
    (one) =>
      !one.client && one.status !== 'crashed' && protocol.describe(one.snapshot).role === leadingRole(protocol)?.id,
  );
  return [
    spacing.range().some((place, index, all) => index > 0 && !(place > all[index - 1])) && 'the axis does not increase',
    landmarks.some((one) => folds.some(({ from, to, isIdle }) => isIdle && from < one.at && one.at < to)) &&
      'an idle stretch hides a fault or a broken claim',
    flights.some(({ send }) => [trace.from(send), trace.to(send)].some((lane) => laneArea.rows.rows[lane].isIdle)) &&
      'an arrow ends on a folded lane',
    kind &&
      !protocol.band?.step &&
      Math.min(leaders.length, 2) !== ({ led: 1, contested: 2 }[kind] ?? 0) &&
      `the band says ${kind}`,
  ].filter(Boolean);
}

it.each(labProtocols.map((protocol) => [protocol.id, protocol]))('%s', (id, protocol) => {
  const pick = picker(SEED, `timeline/${id}`);
  for (let round = 0; round < casesPerProtocol(2); round += 1) {
    const run = clickedRun(id, round);
    for (const view of VIEWS) {
      const { at } = pick(moments(run));
      const drawn = timelineOf(run, { at, ...view });
      expect(
        [...unreadable(drawn), ...untrue(run, at, drawn), ...misleading(drawn)],
        `${JSON.stringify(view)} at ${at}\n${printText(run.scenario, protocol)}`,
      ).toEqual([]);
    }
  }
});

it.each(labProtocols.map((protocol) => [protocol.id, protocol]))('%s: key pictures of the gallery', (id, protocol) => {
  const pick = picker(SEED, `timeline/gallery/${id}`);
  for (const name of new Set(
    Array.from({ length: casesPerProtocol(1) }, () => `${id}/${pick(protocol.gallery).path}`),
  )) {
    const drawn = timelineOf(galleryRun(name), { standsAlone: true });
    expect([...unreadable(drawn), ...misleading(drawn)], name).toEqual([]);
  }
});

it('keeps stacked periods of the last lane inside the picture', () => {
  const run = runText(
    'ping-heartbeat processes=4 seed=6 duration=4s\n@1s..2.5s partition S1,S2/S3,S4\n@1.177s pause S3\n@1.44s trigger S3 timer=period',
  );
  expect(unreadable(timelineOf(run, { at: 1_424_929, standsAlone: true }))).toEqual([]);
});

it('keeps the wipe of a named process in view, as it does a crash', () => {
  const run = runText(
    'phi-accrual processes=3 seed=4 duration=8s\n@0s degrade S1-S3 delay=2..140ms\n@6s crash S3\n@4.32s wipe S2\n@4.32s..4.72s pause S2',
  );
  expect(misleading(timelineOf(run, { at: 6_295_000 }))).toEqual([]);
});

it('does not cover the cross of a wipe with the face of a clock', () => {
  const run = runText('chain clients=2 duration=3s\n@1ms skew M1 by=-50ms\n@1ms wipe M1');
  expect(misleading(timelineOf(run, { at: 1000, standsAlone: true }))).toEqual([]);
});

it('does not write an open operation over the cross of its client', () => {
  const run = runText(
    'head-of-line-blocking processes=2 clients=2 seed=5 duration=5.3s\nnetwork delay=80ms loss=4%\nset packets=6 pace=10ms timeout=500ms\nset C2 version=http3\n@20ms C1 read page\n@20ms C2 read page\n@571ms drift S1 ppm=-500000\n@1.1s..3.6s crash C1',
  );
  expect(misleading(timelineOf(run, { at: 1_100_000, width: 640, height: 400 }))).toEqual([]);
});

it('puts dots after the timestamp of a resume, if a message that waited arrives at the same instant', () => {
  const run = runText(
    'timeouts seed=7 duration=3.5s\n@200ms C1 write x=1\n@1s C1 write x=2\n@2s C1 read x\n@900ms..1.5s pause S1\n@1.501s..2.401s pause S1',
  );
  expect(misleading(timelineOf(run, { at: 2_401_000, clocks: 'vector' }))).toEqual([]);
});

it('leaves out the background of words that give way to a cross', () => {
  const run = runText(`smr duration=3.8s
title "The sequencer crashes"
network delay=5..15ms
@200ms..3.313s every=200ms C1 append x=a
@290ms..2.2s every=200ms C2 append y=b
@2.49s..3.313s every=200ms C2 append y=b
@800ms..1.6s crash S1
@2.34s..2.79s crash C1
@2.34s..2.53s crash S3`);
  expect(misleading(timelineOf(run, { at: 3_800_000, standsAlone: true }))).toEqual([]);
});

it('does not fold the lane of a process that only sends a drawn message', () => {
  const run = runText(`dvv processes=2 clients=3 seed=3 duration=2s
title "One vector for all values keeps old ones"
network delay=10..20ms
@200ms C1 write x=a
@500ms C3 write x=b
@800ms C1 write x=c
@815ms drift C1 ppm=1000000
break replica-vectors`);
  expect(untrue(run, 516_215, timelineOf(run, { at: 516_215, standsAlone: true }))).toEqual([]);
});

// These checks read words. After a rewording they would find nothing, and pass.
describe('a timeline that was made wrong', () => {
  it('is found to hide a crash', () => {
    const drawn = timelineOf(runText('raft seed=42 duration=2s\n@1s crash S4'), { at: 1_000_000 });
    expect([drawn, { ...drawn, texts: [] }].map(misleading)).toEqual([[], ['the crash of S4 is hidden']]);
  });

  it('is found to give a wrong length', () => {
    const drawn = timelineOf(galleryRun('ping-heartbeat/bounded-delays'), { standsAlone: true });
    const { spotlight } = drawn.laneArea;
    const late = { ...spotlight, moment: { ...spotlight.moment, at: spotlight.moment.at + 10_000 } };
    expect(misleading({ ...drawn, laneArea: { ...drawn.laneArea, spotlight: late } })).toEqual([
      expect.stringContaining(' spans '),
    ]);
  });

  it('is found to let a vector jump', () => {
    const drawn = timelineOf(galleryRun('vector/by-hand'), { standsAlone: true });
    const excerpt = { ...drawn.laneArea.excerpt, flights: [] };
    expect(misleading({ ...drawn, laneArea: { ...drawn.laneArea, excerpt } })).toContainEqual(
      expect.stringContaining(' jumps to '),
    );
  });
});
