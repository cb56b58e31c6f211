import { describe, expect, it } from 'vitest';
import { NO_HINTS, readLogHints } from '../../../../src/interop/logs/plain/log-hints.ts';
import { shapeOf } from '../../../../src/interop/logs/plain/shape.ts';
import { withFilesAsProcesses } from '../../../../src/interop/logs/plain/with-hint.ts';
import { entriesOf, file, lanesOf, point, read, readFiles, ribbonsOf } from './support.ts';

describe('a hint', () => {
  it.each([
    [['tick on raft 1', 'raft 2 waits', 'sent to raft 3'], 'raft ^1', '1 2 -'],
    [['[ash] up', '[elm] asks [ash]', 'done'], '^ash', 'ash elm -'],
    [['Vote: 1 asks 2', 'Append: 2 waits', 'Commit2 done'], ': ^1', '1 2 -'],
    [['{"msg":"up","who":"ash"}', '{"who":"elm","msg":"up"}'], '^ash', 'ash elm'],
    [['S1 to S2', 'S3 to S1'], '^S2', 'S2 S1'],
    [['Server 1 up', 'Server 2 up', 'Client 1 asks'], 'Client ^1', '1 2 client 1'],
    [['Seat:1 up', 'Seat:2 up', 'Seat:1 up', 'Seat.2 made'], '^Seat.2', '1 2 1 2'],
  ])('gives lanes to %j', (lines, where, lanes) => {
    expect(lanesOf(point(read(...lines), where, 'process'))).toBe(lanes);
  });

  it('adds a form of line, and takes no line from another form', () => {
    const log = read('Server 1 asks peer=2', 'Server 2 up', '[1] up', 'all is well, peer=2');
    expect(lanesOf(point(point(log, '[^1]', 'process'), 'well, peer=^2', 'process'))).toBe('1 2 1 2');
  });

  it('takes back a guess, which another hint restores', () => {
    const refused = point(read('S1 up', 'S2 up'), '^S1', undefined);
    expect(refused.lanesFrom).toBe('nothing');
    expect(lanesOf(point(refused, '^S1', 'process'))).toBe('S1 S2');
  });

  it("teaches a role, and a term on the process's earlier line", () => {
    const log = read('S1 runs in round 4', 'S2 runs in round 5', 'S2 never takes the crown', 'S1 takes the crown');
    const taught = point(point(log, 'S1 takes the ^crown', 'leader'), 'round ^4', 'term');
    expect(ribbonsOf(taught)).toEqual(['S1 leader 4 3-3']);
    expect(entriesOf(taught)[3]?.tokens.map(({ meaning }) => meaning)).toEqual([
      'process',
      undefined,
      undefined,
      'leader',
    ]);
  });

  it('refuses one phrase, and keeps the others', () => {
    expect(ribbonsOf(point(read('S1 turns leader', 'S2 becomes leader'), 'turns ^leader', undefined))).toEqual([
      'S2 leader ? 1-1',
    ]);
  });

  it('teaches a heading that begins its line, and a time', () => {
    const log = read('Trial 1', 'S1 up at 17', 'S1 likes this trial', 'Trial 2', 'S2 up at 19');
    expect(lanesOf(point(log, '^Trial', 'heading'))).toBe('- S1 S1 | - S2');
    expect(entriesOf(point(log, '^17', 'time')).at(-1)?.time).toBe('19');
  });

  it('makes each file a process', () => {
    const files = ['a', 'b'].map((path) => file(['S1 up', 'S2 up'], path));
    expect(lanesOf(readFiles(files, withFilesAsProcesses(NO_HINTS, true)))).toBe('a a b b');
  });

  it.each([
    null,
    { meaning: 'process', by: 'pattern' },
    { meaning: 'process', by: 'key' },
    { meaning: 'term', by: 'place', rank: -1 },
    { meaning: 'term', by: 'place', constructor: 1 },
  ])('is refused as %j', (rule) => {
    expect(readLogHints({ version: 1, rules: [rule] })).toMatchObject({ ok: false, error: [{ path: 'rules[0]' }] });
  });

  it('is remembered for the same program only', () => {
    const shape = (...lines: string[]) => shapeOf([file(lines)]);
    expect(shape('10:00:00 INFO Server 1 up')).toBe(shape('11:30:07 WARN Server 4 slow', '11:30:08 INFO Server 2 up'));
    const others = [
      '10:00:00 Server 1 up',
      '10:00:00 [1] up',
      'Server 1 up',
      '{"msg":"up","a":1}',
      '{"msg":"up","b":1}',
    ];
    expect(new Set(others.map((line) => shape(line))).size).toBe(others.length);
  });
});

describe('behind a long header', () => {
  it('a role that is the whole message is found there, and not where it is mentioned', () => {
    const header = '2031-01-01 10:00:00,000 [myid:3] - INFO  [Peer[myid=3]:Peer@12] - ';
    const log = read(
      ...['BOSS', 'heard: 2, BOSS (state), 7', 'IDLE', 'heard: 1, BOSS (state), 8'].map((words) => header + words),
    );
    expect(entriesOf(log)[0].words).toBe('BOSS');
    expect(ribbonsOf(point(point(log, '^BOSS', 'leader'), '^IDLE', 'follower'))).toEqual([
      '3 leader ? 0-2',
      '3 follower ? 2-3',
    ]);
  });

  it('members need no hint, and a follower that asks for votes has no ribbon', () => {
    const lines = ['1 becomes follower', '2 waits', '1 waits', '1 requests votes', '2 waits'];
    const log = read(...lines.map((words) => `raft2031/01/01 10:00:00 INFO: ${words}`));
    expect(lanesOf(log)).toBe('1 2 1 1 2');
    expect(ribbonsOf(log)).toEqual(['1 follower ? 0-2']);
  });
});

describe('a pointed process', () => {
  it('is one word of a record’s message', () => {
    const log = read('{"msg":"ref-1: listens"}', '{"msg":"ref-2: listens"}', '{"msg":"all are up"}');
    expect(lanesOf(point(log, '^ref-1', 'process'))).toBe('ref-1 ref-2 -');
  });

  it('makes no lanes of a test’s steps', () => {
    const log = read('I am 0 and wait', 'I am 1 and wait', ...[1, 2, 3, 4].map((step) => `STAGE ${step}`));
    expect(lanesOf(point(log, 'am ^0', 'process'))).toBe('0 1 - - - -');
  });

  it('keeps its role behind a field', () => {
    expect(ribbonsOf(read('S0 now:540 became leader', 'S1 peer:0 became leader'))).toEqual(['S0 leader ? 0-0']);
  });
});
