import { expect, it } from 'vitest';
import { lightcone } from './lightcone.ts';

it.each([
  ['--seeds 1-3 --faults 0 --seconds 100 --json', /^Not found in 3 of 3 runs \([\d.]+ s\)/],
  ['--seconds 0', /^No run was completed/],
])('explore %s finds nothing, and says how much it tried', (flags, message) => {
  const result = lightcone(['explore', '-', '--workers', '1', ...flags.split(' ')], 'raft duration=500ms');
  expect(result).toEqual({ status: 5, stdout: '', stderr: expect.stringMatching(message) });
});
