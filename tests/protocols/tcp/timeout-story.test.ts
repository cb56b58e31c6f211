import { expect, it } from 'vitest';
import { explainRun } from '../../../src/node/api/explain.ts';
import { runText, textOf } from '../../support/gallery-run.ts';

it.each([
  ['@1.73s..2.23s drop Data', 'Timeout'],
  ['@1.73s drop first Data', 'The window is halved'],
])('after %j, the next cut of the window is titled %j', (fault, title) => {
  const { moments } = explainRun(runText(`${textOf('tcp-congestion/saw-tooth')}\n${fault}`));
  expect(moments.find((one) => one.at > 1_730_000 && /Timeout|halved/.test(one.title))?.title).toBe(title);
});

it('a transfer that is not over is not titled as if it were', () => {
  const lastTitle = (text: string) => explainRun(runText(text)).moments.at(-1).title;
  const whole = textOf('tcp-congestion/saw-tooth');
  expect(lastTitle(whole)).toBe('All bytes arrive');
  expect(lastTitle(whole.replace('fifo=true', 'fifo=true loss=5%'))).not.toBe('All bytes arrive');
});
