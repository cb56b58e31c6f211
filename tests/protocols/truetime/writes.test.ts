import { expect, it } from 'vitest';
import { scanned } from '../../../src/core/model/trace/scan.ts';
import { scanWrites } from '../../../src/protocols/truetime/story/writes.ts';
import { galleryOf } from '../../support/gallery-run.ts';

const { run, edited } = galleryOf('truetime');

it('follows a write from its request to its reply, and the next one begins only then', () => {
  const [x, y] = scanned(scanWrites(), run('commit-wait').trace);
  const times = [x?.sent, x?.arrived, x?.timestamp, x?.known, x?.answered, y?.arrived].map(Number);
  expect(times[0]).toBe(500_000);
  for (let step = 1; step < times.length; step += 1) expect(times[step]).toBeGreaterThan(times[step - 1] ?? 0);
});

it('loses a write whose server crashes while it waits', () => {
  const [x] = scanned(scanWrites(), edited('commit-wait', ['@0.5s', '@550ms crash S1\n@0.5s']).trace);
  expect([x?.failed, x?.known]).toEqual([550_000, undefined]);
});
