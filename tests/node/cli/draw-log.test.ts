import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ELECTION_LOG } from '../../support/election-log.ts';
import { lightcone } from './lightcone.ts';

describe('draw, of a log', { timeout: 120_000 }, () => {
  it('takes a hint and a span, and says what it read and left out', () => {
    const { stdout, stderr } = lightcone(['draw', '-', '--hint', 'leader=crown@5', '--from=3'], ELECTION_LOG);
    expect(stdout).toContain('>leader, term 2<');
    expect(stdout).not.toMatch(/grants|<b>/);
    expect(stderr).toContain('3 processes · 9 entries · 1 on no lane · 2 filtered out');
    expect(stderr).toContain('Read in line 1: time="10:00:01" process="S1"');
  });

  it('draws the logs of a folder, and warns of their clocks', ({ onTestFinished }) => {
    const folder = mkdtempSync(join(tmpdir(), 'lightcone-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    for (const name of ['ash', 'elm']) {
      mkdirSync(join(folder, name));
      writeFileSync(join(folder, name, 'out.log'), '10:00:01 INFO starts\n10:00:02 INFO listens\n');
    }
    writeFileSync(join(folder, 'notes.txt'), 'Ask about this.');
    const { stdout, stderr } = lightcone(['draw', folder]);
    expect(stdout).toMatch(/>ash<.*>elm<.*clocks may differ/s);
    expect(stderr).toMatch(/1 file left out.*notes.txt/);
  });

  it('draws the chosen execution of a log with clocks', () => {
    const log = '=== one ===\nidles\nA {"A":1}\n=== two ===\nasks\nA {"A":1}\nhears\nB {"A":1,"B":1}';
    expect(lightcone(['draw', '-', '--execution=two'], log).stdout).toMatch(/1 message.*>asks<.*>hears</s);
  });

  it.each([
    ['--hint=term=9', ELECTION_LOG, 'the log has no word "9"'],
    ['--at=3', ELECTION_LOG, 'does not apply to a log'],
    ['--filter=x', 'raft duration=1s', 'applies only to a log'],
    ['--from=1', 'a\nA {"A":1,"B":1}', 'line 2: the clock of "A" names "B"'],
  ])('refuses with %s', (option, input, message) => {
    expect(lightcone(['draw', '-', option], input)).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringContaining(message),
    });
  });
});
