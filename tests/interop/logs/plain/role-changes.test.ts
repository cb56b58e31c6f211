/** Where a ribbon begins and ends, in the words of chains, of Patroni and of a server that is killed. */
import { describe, expect, it } from 'vitest';
import { read, ribbonsOf } from './support.ts';

describe('a role other than Raft’s', () => {
  it('is head, middle or tail in a chain', () => {
    const lines = ['S1 is now the head', 'S2 is now the middle', 'S3 is now the tail', 'S2 becomes tail', 'S1 writes'];
    expect(ribbonsOf(read(...lines))).toEqual(['S1 head ? 0-4', 'S2 middle ? 1-3', 'S3 tail ? 2-2', 'S2 tail ? 3-3']);
  });

  it.each([
    ['is the new tail of the chain', 'tail'],
    ['takes over as head after S2 fails', 'head'],
    ['becomes a replica of S2', 'replica'],
    ['was demoted to standby', 'standby'],
    ['is promoted to the sequencer', 'sequencer'],
    ['is now the head of the queue', undefined],
    ['becomes a replica set member', undefined],
    ['will become the tail', undefined],
    ['hears that S2 is now the tail', undefined],
  ])('in %j is %s', (words, title) => {
    expect(ribbonsOf(read('S2 runs', `S1 ${words}`, 'S2 runs'))).toEqual(title ? [`S1 ${title} ? 1-1`] : []);
  });

  it('leaves the head in doubt after another head, but not after the chain’s master', () => {
    const first = (role: string) => ribbonsOf(read('S1 becomes head', `S2 becomes ${role}`, 'S1 writes'))[0];
    expect([first('head'), first('master')]).toEqual(['S1 head ? 0-2 open from 1', 'S1 head ? 0-2']);
  });
});

describe('Patroni', () => {
  const patroni = (...lines: string[]) =>
    ribbonsOf(read(...lines.map((line, second) => line.replace(' ', ` | 2031-01-01 10:00:0${second},000 INFO: `))));

  it.each([
    ['Leader key released', '0-1'],
    ['released leader key voluntarily as data dir empty and currently leader', '0-1'],
    ['removed leader lock because postgres is not running', '0-1'],
    ['failed to release the leader key', '0-3 open from 2'],
    ['pg2 released the leader lock', '0-3 open from 2'],
    ['advisory lock released', '0-3 open from 2'],
  ])('has a leader that logs %j for the entries %s', (line, entries) => {
    const leads = 'pg1 no action. I am (pg1), the leader with the lock';
    const [first] = patroni(leads, `pg1 ${line}`, 'pg2 promoted self to leader', 'pg1 Lock owner: pg2; I am pg1');
    expect(first).toBe(`pg1 leader ? ${entries}`);
  });

  it.each(['by acquiring session lock', 'because i had the session lock'])('has a standby leader from "%s"', (why) => {
    const leads = 'pg2 no action. I am (pg2), the standby leader with the lock';
    expect(patroni(`pg2 promoted self to a standby leader ${why}`, 'pg1 waits', leads)).toEqual([
      'pg2 standby leader ? 0-2',
    ]);
  });
});

describe('a leader that is killed', () => {
  const etcd = (time: string, msg: string) => `a | ${JSON.stringify({ ts: `2031-01-01T10:00:${time}Z`, msg })}`;
  const leader = (...times: string[]) =>
    ribbonsOf(
      read(
        etcd('10.000', 'a1 became leader at term 2'),
        ...times.map((time) => etcd(time, 'configuring listeners')),
        etcd('30.000', 'starting an etcd server'),
        'b | idle',
      ),
    )[0];

  it.each([
    [['12.000', '29.998', '29.999', '30.000'], '0-1'],
    [['29.100', '29.900'], '0-0'],
    [['12.000', '20.000'], '0-2'],
    [['27.000', '28.000', '29.000'], '0-3'],
  ])('and has lines at %j before its restart leads for the entries %s', (times, entries) => {
    expect(leader(...times)).toBe(`a leader 2 ${entries}`);
  });

  it('has no ribbon over the first lines of any program’s restart, also across midnight', () => {
    const lines = ['23:59:40 S1 becomes leader', '23:59:41 S1 commits', '23:59:50 S2 becomes leader'];
    const restart = ['23:59:59 S1 reads its settings', '00:00:00 S1 restarted'];
    expect(ribbonsOf(read(...lines, ...restart))[0]).toBe('S1 leader ? 0-1');
  });
});
