import { describe, expect, it } from 'vitest';
import { castOffers } from '../../../../src/app/player/offers/cast-offers.ts';
import { requestOffers } from '../../../../src/app/player/offers/request-offers.ts';
import { serverRequestOffers } from '../../../../src/app/player/offers/server-request-offers.ts';
import { sideOffers } from '../../../../src/app/player/offers/side-offers.ts';
import { healAllOffers, rareFaultOffers, usualFaultOffers } from '../../../../src/app/player/offers/target-offers.ts';
import { printFaultLine } from '../../../../src/core/scenario/text/print.ts';
import { worldAt } from '../../../../src/core/sim/engine/simulation.ts';
import { runText } from '../../../support/gallery-run.ts';

function pointIn(text: string, at = 100_000) {
  const run = runText(text);
  return { protocol: run.protocol, scenario: run.scenario, trace: run.trace, at, world: worldAt(run, at) };
}

function pressOnS1(lines: string, title: string) {
  const point = pointIn(`raft duration=200ms\n${lines}`);
  const offer = [
    ...usualFaultOffers(point, point.world.processes[0]),
    ...rareFaultOffers(point, point.world.processes[0]),
    ...sideOffers(point, 'S1'),
    ...serverRequestOffers(point, 'S1'),
  ].find((one) => one.title === title);
  return offer.obstacle ?? offer.edit(point.scenario).faults.map(printFaultLine).join();
}

function resized(text: string, title: string) {
  const point = pointIn(text);
  return castOffers(point)
    .flat()
    .find((one) => one.title === title)
    .edit(point.scenario);
}

it.each([
  ['', 'Pause for 1 s', '@100ms..1.1s pause S1'],
  ['', 'Slow down', '@100ms slow S1 by=20ms'],
  ['', 'Wipe disk', '@100ms wipe S1'],
  ['model timing=synchronous', 'Pause for 10 ms', '@100ms..110ms pause S1'],
  ['model gst=150ms', 'Isolate until 150 ms', '@100ms..150ms isolate S1'],
  [
    'model gst=50ms',
    'Isolate',
    'From 50 ms on, this system is synchronous: no fault may keep a message from arriving within 10 ms.',
  ],
  ['model process=crash-stop\n@1ms crash S1', 'Restart', 'In the crash-stop model, a crashed process never restarts.'],
  ['@50ms pause S1', 'Resume', '@50ms..100ms pause S1'],
  ['@100ms pause S1', 'Resume', ''],
  ['@50ms partition S1/S2', 'Heal the partition', '@50ms..100ms partition S1/S2'],
  [
    '@50ms partition S1/S2\n@60ms partition S3/S4',
    'Heal the partition',
    '@50ms..100ms partition S1/S2,@60ms..100ms partition S3/S4',
  ],
  ['', 'Split off with S2', '@100ms partition S1,S2/S3,S4,S5,C1'],
  [
    '@50ms..150ms partition S1,S2/S3',
    'Move to the side of S3',
    '@50ms..100ms partition S1,S2/S3,@100ms..150ms partition S2/S3,S1',
  ],
  ['@50ms partition S1/S3', 'Move to the side of S3', '@50ms..100ms partition S1/S3'],
  ['@50ms partition S1,C1/S2', 'Write here', '@50ms partition S1,C1/S2'],
  ['@50ms partition S1/S2,C1', 'Write here', '@50ms partition S1,C2/S2,C1'],
  ['@50ms partition S1,C1/S2\n@60ms C1 read x', 'Read here', '@50ms partition S1,C1,C2/S2'],
  ['@50ms isolate S1', 'Write here', '@50ms partition S1,C2/S2,S3,S4,S5,C1'],
])('after "%s", a process offers "%s"', (lines, title, result) => {
  expect(pressOnS1(lines, title)).toBe(result);
});

it('Heal all ends what holds up a process or a link, and leaves clocks and later faults', () => {
  const lines =
    '@1ms crash S5\n@2ms cut S2-S3\n@3ms pause S4\n@4ms drift S2 ppm=10\n@100ms partition S1/S2\n@150ms isolate S1';
  const point = pointIn(`raft duration=200ms\n${lines}`);
  expect(
    healAllOffers(point)[0]
      .edit(point.scenario)
      .faults.map((one) => printFaultLine(one)),
  ).toEqual([
    '@1ms..100ms crash S5',
    '@2ms..100ms cut S2-S3',
    '@3ms..100ms pause S4',
    '@4ms drift S2 ppm=10',
    '@150ms isolate S1',
  ]);
});

it('each write by pointer has a value of its own', () => {
  let point = pointIn('raft clients=2 duration=200ms\n@1ms C1 write x');
  for (const client of ['C1', 'C2', 'C1']) {
    const write = requestOffers(point, client).find(({ title }) => title.startsWith('write'));
    point = { ...point, scenario: write.edit(point.scenario) };
  }
  expect(point.scenario.workload.map(({ value }) => value)).toEqual([undefined, '2', '3', '4']);
});

describe('a process', () => {
  const text = 'raft processes=3 duration=200ms\n@1ms crash S3\n@2ms drop S1-S3.1\n@3ms partition S1/S2,S3';

  it('that is removed takes its faults and requests with it', () => {
    expect(resized(text, 'Remove server S3').faults.map(printFaultLine)).toEqual(['@3ms partition S1/S2']);
    expect(resized(`${text}\n@1ms C1 write x`, 'Remove client C1').workload).toEqual([]);
  });

  it('that is removed is no longer asked first', () => {
    const [request] = resized(`${text}\n@1ms C1 write x via=S3`, 'Remove server S3').workload;
    expect([request.op, request.via]).toEqual(['write', undefined]);
  });

  it('that is added does not bridge a partition', () => {
    expect(resized(text, 'Add server S4').faults.map(printFaultLine)).toContain('@3ms partition S1/S2,S3,S4');
  });

  it('comes with a second one where a group cannot have two members', () => {
    const { processes } = resized('chain processes=M1,S1 duration=200ms', 'Add Controller 2, Controller 3');
    expect(processes).toEqual(['M1', 'M2', 'M3', 'S1']);
  });
});
