import { expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { stepsIn } from '../../../src/protocols/load-balancer/algorithm/messages.ts';
import { responsesSince } from '../../../src/protocols/load-balancer/story/response-times.ts';
import { effectBeside } from '../../../src/story/answer/effect.ts';
import { moments } from '../../../src/story/moments/moments.ts';
import { galleryOf, runText } from '../../support/gallery-run.ts';

const { textOf } = galleryOf('load-balancer');
const traceOf = (path: string, lines = '') => runText(`${textOf(path)}\n${lines}`).trace;
const timesOf = (path: string) => responsesSince(traceOf(path), 0).map(({ time }) => time / 1000);

it('makes a server’s next request wait for the rest of an unannounced pause', () => {
  const idle = 3000 / 27 - 40;
  expect(Math.max(...timesOf('gc-pause'))).toBeCloseTo(4 * 5 + 40 + 300 - idle, 1);
});

it('answers every request in four hops and one service time if servers are drained', () => {
  expect(new Set(timesOf('drain-before-gc'))).toEqual(new Set([4 * 5 + 40]));
  expect(stepsIn('collected', traceOf('drain-before-gc')).length).toBeGreaterThanOrEqual(3);
});

it.each(['GcWarning', 'Collect', 'Collected'])('drains servers again after a lost %s', (type) => {
  const trace = traceOf('drain-before-gc', `@0s drop first ${type}`);
  expect(stepsIn('undrain', trace).at(-1).detail.isReported).toBe(true);
});

it('delays each request at one leader by the service time less the interval', () => {
  for (const [index, time] of timesOf('one-leader').entries())
    expect(time).toBeCloseTo(120 + index * (100 - 1000 / 15), 1);
});

it('fails exactly the requests of the crashed leader’s partition', () => {
  const answers = stepsIn('answered', traceOf('leader-per-partition')).map(({ detail }) => detail);
  expect(answers.filter(({ ok }) => !ok).map(({ request }) => request)).toEqual([10, 13, 16, 19, 22, 25, 28, 31]);
});

it('rates requests that wait for a GC pause as harm', () => {
  const { scenario } = runText(textOf('drain-before-gc'));
  const run = runText(textOf('drain-before-gc').replace(/^set gc=drained/m, 'set gc=unannounced'));
  expect(atOnce(effectBeside(run, scenario)).difference).toBe('harm');
});

it('tells the blast radius of a partition’s leader without a breaker', () => {
  const story = moments(runText(textOf('leader-per-partition')))
    .map(({ text }) => text)
    .join(' ');
  expect(story).toContain('the blast radius is 33 %');
  expect(story).not.toContain('breaker');
});
