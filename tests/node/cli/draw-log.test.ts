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

  const SMALL = 'Ann sends order [1, 0]\nBob receives order [1, 1]\nBob packs [1, 2]';

  it('draws a small log with clocks as a diagram, and so does its link', () => {
    const link = lightcone(['link', '-'], SMALL).stdout.trim();
    for (const { stdout } of [lightcone(['draw', '-'], SMALL), lightcone(['draw', link])])
      for (const text of ['sends order', 'receives order', '[1 2]']) expect(stdout).toContain(`>${text}<`);
  });

  it.each(['--view=timeline', '--from=1'])('draws the timeline of a small log with %s', (option) => {
    expect(lightcone(['draw', '-', option], SMALL).stdout).toContain('1 message');
  });

  it('says why a log is not a diagram', () => {
    const log = 'A sends m [1,0,0]\nB receives and forwards m [1,1,0]\nC gets m [1,1,1]';
    const stderr = expect.stringContaining('line 2 both receives and sends');
    expect(lightcone(['draw', '-'], log)).toMatchObject({ status: 0, stderr });
    expect(lightcone(['draw', '-', '--view=diagram'], log)).toMatchObject({ status: 2, stderr });
    expect(lightcone(['link', '-'], log)).toMatchObject({ status: 2, stderr });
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
