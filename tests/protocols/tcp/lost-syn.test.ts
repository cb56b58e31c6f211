import { expect, it } from 'vitest';
import { stepsIn } from '../../../src/protocols/tcp/algorithm/messages.ts';
import { runText } from '../../support/gallery-run.ts';

const windowsWith = (fault: string) =>
  stepsIn('window', runText(`tcp-congestion duration=5s\nset mss=10 ssthresh=400\n${fault}`).trace);

it.each(['S1-S2.1', 'S2-S1.1'])(
  'losing %s of the handshake leaves ssthresh alone, and a window of one segment',
  (lost) => {
    const windows = windowsWith(`@0s drop ${lost}`);
    expect(windows[0]?.detail).toEqual({ cwnd: 10, ssthresh: 400, reason: 'timeout' });
    expect(new Set(windows.map(({ detail }) => detail.ssthresh))).toEqual(new Set([400]));
  },
);

it('a timeout of data after a lost SYN lowers it', () => {
  const timeouts = windowsWith('@0s drop S1-S2.1\n@0s drop S1-S2.3\n@0s drop S1-S2.4').filter(
    ({ detail }) => detail.reason === 'timeout',
  );
  expect(timeouts.at(-1)?.detail.ssthresh).toBe(20);
});
