import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { lightcone } from '../../node/cli/lightcone.ts';

const hasPython = spawnSync('python3', ['--version']).status === 0;

// Broadcast and g-counter are left out, because their final reads wait for 10 s of real time.
describe.skipIf(!hasPython)('programs in Python (needs Python)', () => {
  it.each(['echo', 'unique-ids'])('pass %s in real time', (workload) => {
    const bin = join(import.meta.dirname, 'python', `${workload}.py`);
    const flags = ['--node-count', '2', '--time-limit', '0.3', '--rate', '100'];
    const { status, stdout, stderr } = lightcone(['test', '-w', workload, '--bin', bin, ...flags]);
    expect(status, stderr).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ verdict: 'holds', repeatable: false });
  });
});
