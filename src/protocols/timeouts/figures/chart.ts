/** For each possible timeout: how many replies so far would have come too late, and how late a crash would be noticed. */
import type { Pair, RunSoFar, Scene, World, XyChart, XyElement } from '../../toolkit.ts';
import {
  answeredAfter,
  inMs,
  MS,
  pageAt,
  scanRoundTrips,
  scanSince,
  statesIn,
  tiles,
  timeAxis,
  timeoutChoices,
} from '../../toolkit.ts';
import { client } from '../algorithm/client.ts';
import * as strings from '../strings.ts';

/** Timeouts on the axis. */
const CHOICES = 80;
/** Of a longer run, only the latest requests count, µs. */
const SPAN = 120_000 * MS;

export function timeoutChart(world: World, { scenario: { clients, processes }, trace }: RunSoFar): Scene {
  const timeout = statesIn(client, world)[0]?.timeout ?? 0;
  const trips = scanSince(scanRoundTrips(), trace, world.at - SPAN);
  const took = answeredAfter(trips);
  const most = 1.25 * Math.max(took.at(-1) ?? 0, timeout, 50 * MS);
  const timeouts = Array.from({ length: CHOICES + 1 }, (_, index) => Math.round((index * most) / CHOICES));
  const choices = took.length < 2 ? [] : timeoutChoices(trips, timeouts);
  const chosen = took.length < 2 ? [] : timeoutChoices(trips, [timeout]);
  const chart = (
    y: XyChart['y'],
    color: string,
    height: (choice: (typeof choices)[number]) => number,
    say: (value: number) => string,
  ): XyChart => ({
    x: { title: strings.timeout, unit: 'duration', from: 0, to: most },
    y,
    of: [],
    marks: [
      { curve: choices.map((choice) => [choice.timeout, height(choice)]), color, filled: true },
      { rule: 'x', at: timeout, label: strings.timeoutOf(inMs(timeout, 0)) },
      ...chosen.map((choice) => ({
        dots: [[timeout, height(choice)] as const],
        color,
        strong: true,
        label: say(height(choice)),
      })),
    ],
  });
  return {
    cards: tiles([...clients, ...processes], (id) =>
      clients.includes(id) ? strings.timeoutOf(inMs(timeout, 0)) : strings.replies,
    ),
    caption:
      chosen.map(({ falseShare, detection }) =>
        strings.tradeOff(inMs(timeout, 0), Math.round(100 * falseShare), inMs(detection, 0)),
      )[0] ?? strings.tooFewReplies,
    plots: [
      chart(
        { title: strings.lateReplies, unit: 'percent', from: 0, to: 104 },
        'fault',
        ({ falseShare }) => 100 * falseShare,
        (share) => `${Math.round(share)} %`,
      ),
      chart(
        { title: strings.detectionTime, unit: 'duration' },
        'now',
        ({ detection }) => detection,
        (time) => inMs(time, 0),
      ),
    ],
  };
}

/** How long each reply took, against the timeout. */
export function repliesChart(world: World, { scenario, trace }: RunSoFar): Scene {
  const timeout = statesIn(client, world)[0]?.timeout ?? 0;
  const { from, to } = pageAt(world.at, scenario.duration);
  const trips = scanSince(scanRoundTrips(), trace, from);
  const answered = trips.flatMap(({ sentAt, took }): Pair[] => (took === null ? [] : [[sentAt, took]]));
  const late = answered.filter(([, took]) => took > timeout);
  const silent = trips.filter(({ sentAt, took }) => took === null && world.at - sentAt >= timeout);
  const marks: XyElement[] = [
    { rule: 'y', at: timeout, label: strings.timeoutOf(inMs(timeout, 0)), side: 'right' },
    { dots: answered.filter(([, took]) => took <= timeout), stems: true, color: 'green', label: strings.replies },
    { dots: late, stems: true, color: 'fault', strong: true, label: strings.lateReplies, side: 'right' },
    { dots: silent.map(({ sentAt }) => [sentAt, timeout]), stems: true, crosses: true, label: strings.noReply },
  ];
  return {
    cards: tiles(trace.lanes),
    caption: strings.tellLate(late.length, answered.length, inMs(timeout, 0)),
    plots: [{ x: timeAxis(from, to), y: { title: strings.waitForOne, unit: 'duration' }, marks }],
  };
}
