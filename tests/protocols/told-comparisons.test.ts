/** Runs that exist for a comparison tell it with their own numbers, and only where it is true. */
import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { meanOf } from '../../src/core/base/mean.ts';
import type { Simulation } from '../../src/core/sim/engine/simulation.ts';
import { tellRun } from '../../src/tell/tell-run.ts';
import { edited, galleryRun } from '../support/gallery-run.ts';

function storyOf(run: Simulation): string {
  return atOnce(tellRun(run, { moments: true }))
    .moments.map(({ text }) => text)
    .join('\n');
}

describe('raft/pacelc', () => {
  const meanReadMs = ({ trace }: Simulation) =>
    meanOf(trace.operations.filter(({ op }) => op === 'read').map((read) => read.return - read.invoke)) / 1000;

  it('tells how long reads take, and about how long they take under a lease', () => {
    const run = galleryRun('raft/pacelc');
    const leased = edited('raft/pacelc', ['reads=read-index', 'reads=lease']);
    const [, all, rest] = /Reads took (\d+) ms on average, or (\d+) ms without/.exec(storyOf(run)) ?? [];
    expect(Number(all)).toBe(Math.round(meanReadMs(run)));
    expect(Math.abs(rest / meanReadMs(leased) - 1)).toBeLessThan(0.15);
    expect(storyOf(leased)).toContain(`Reads took ${Math.round(meanReadMs(leased))} ms on average. None waited`);
  });

  it.each(['reads=log', 'reads=read-index\n@3s crash leader'])('does not split the time of a read with %j', (line) => {
    expect(storyOf(edited('raft/pacelc', ['reads=read-index', line]))).not.toContain('Reads took');
  });
});

describe('tcp-congestion/two-round-trips', () => {
  const name = 'tcp-congestion/two-round-trips';

  it('compares the connections when the first is done, and at the end', () => {
    const story = storyOf(galleryRun(name));
    expect(story).toContain('round trip of 20 ms, S2 has read all 16000 bytes. With 100 ms, S4 has read 3420 bytes.');
    expect(story).toContain('S1 got 5839 bytes/s at 20 ms, and S3 got 1201 bytes/s at 100 ms.');
  });

  it('names the other connection if that is the near one', () => {
    expect(storyOf(edited(name, ['S3-S4', 'S1-S2']))).toMatch(/20 ms, S4 has read all .* With 100 ms, S2 has read/);
  });

  it('names no round trip that has changed', () => {
    expect(storyOf(edited(name, ['@0s degrade', '@1s degrade']))).not.toContain('With a round trip');
  });
});

describe('rpc/end-to-end', () => {
  const delivered = 'The reliable link delivered payment 1, but S1 crashed before it replied.';

  it('tells that the link has done its job', () => {
    expect(storyOf(galleryRun('rpc/end-to-end'))).toContain(delivered);
  });

  it.each([
    ['transport=reliable', 'transport=datagram'],
    ['@170ms..250ms crash', '@50ms..600ms crash'],
    ['@170ms..250ms crash', '@170ms..600ms pause'],
  ])('tells a plain retry if %s becomes %s', (before, after) => {
    const story = storyOf(edited('rpc/end-to-end', [before, after]));
    expect(story).toContain('C1 got no reply');
    expect(story).not.toContain(delivered);
  });
});
