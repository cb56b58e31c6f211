import { describe, expect, it } from 'vitest';
import { looksLikeLog } from '../../../../src/interop/logs/plain/looks-like-log.ts';
import { MAX_PLAIN_LOG_BYTES, MAX_PLAIN_LOG_LINES } from '../../../../src/interop/logs/plain/plain-log.ts';
import { entriesOf, file, lanesOf, read, readFiles } from './support.ts';

const UTC = '2031-05-04T08:00:00.104Z';
const linesOf = (form: string) => ['1', '2', '1', '2'].map((id) => form.replaceAll('%', id));

describe('the lanes of a log', () => {
  it.each([
    [['[vote-node-%] [node-%] INFO up', '[apply-node-%] [node-%] INFO up'], 'node-1 node-2'],
    [['[rank%]: up'], 'rank1 rank2'],
    [['IP 10.0.0.%.80 > 10.0.0.9.81: Flags [S]'], '10.0.0.1.80 10.0.0.2.80'],
  ])('are neither threads nor receivers in %j', (forms, hosts) => {
    const log = read(...forms.flatMap((form) => linesOf(`10:00:01.000 ${form}`)));
    expect(log.executions[0].hosts.join(' ')).toBe(hosts);
  });

  it.each([
    ['mpirun -n 3 ./walk', 'Process % walks'],
    ['10:00:01 I | rafthttp: peer 2 became inactive', '10:00:01 INFO: % became follower at term 2'],
  ])('do not hold %j', (other, form) => {
    expect(lanesOf(read(other, ...linesOf(form)))).toBe('- 1 2 1 2');
  });

  it('hold a line that is only aligned with its neighbours', () => {
    expect(lanesOf(read('n1 | up', 'n1 |  sends', 'n2 | <== n1', 'n2 |     ==> n1'))).toBe('n1 n1 n2 n2');
  });

  it('do not hold the prose of a report that quotes the log', () => {
    const log = read('Node 1 and Node 2 ask:', '```log', ...linesOf('10:00:01 [Node %] asks'), '```', 'Node 2 wins.');
    expect(lanesOf(log)).toBe('- 1 2 1 2 -');
  });

  it.each([
    [`{"ts":"${UTC}","msg":"up","peer":"n7","node":"n%"}`, UTC, 'up'],
    ['ts=1700000000.5 level=info msg="say \\"up\\"" node=n%', '1700000000.5', 'say "up"'],
    ['I0504 08:00:00.104000    4711 main.go:12] n% up', 'I0504 08:00:00.104000', 'n% up'],
    ['May  4 08:00:00 n% store[88]: up', 'May  4 08:00:00', 'up'],
    ['2031-05-04T08:00:00+0200 n% store[880]: up', '2031-05-04T08:00:00+0200', 'up'],
    ['2031-05-04 08:00:00,104 [pool-3-thread-7] INFO  - n% up', '2031-05-04 08:00:00,104', 'n% up'],
    ['\x1b[36mn%  |\x1b[0m 08:00:00 [WARN] up\r', '08:00:00', 'up'],
    ['08:00:00 n% | up', '08:00:00', 'up'],
    ['[pod/n%/store] up', undefined, 'up'],
    [`${UTC} stderr F n% up`, UTC, 'n% up'],
    [`{"log":"n% \\u003e up\\n","stream":"stdout","time":"${UTC}"}`, UTC, 'n% > up'],
    ['test\tRun\t2031-05-04T08:00:00.1040000Z n% | 09:00:00 up', '09:00:00', 'up'],
  ])('come with the time and the words of %j', (form, time, words) => {
    const log = read(...linesOf(form));
    expect(lanesOf(log)).toBe('n1 n2 n1 n2');
    expect(entriesOf(log)[0]).toMatchObject({ time, words: words.replace('%', '1') });
    expect(looksLikeLog(linesOf(form).join('\n'))).toBe(true);
  });

  it.each([
    '% asks 7',
    '[%] asks [7]',
    'Seat:%, asks 7',
    '[Vote] term 9 Server % asks Server 7',
    '节点%向节点7投票',
    'Узел % ждёт',
    'asked 7, me=%',
    'VOTE | Leader % waits',
  ])('are the writers of %j', (form) => {
    expect(lanesOf(read(...linesOf(form)))).toBe('1 2 1 2');
  });

  it.each([
    'sent to server %',
    '[Thread-%] up',
    'main.go:% up',
    'term % begins',
    'peer 10.0.0.%:80 is slow',
    '10.0.0.% GET /',
    'lost contact with n%',
  ])('are one for %j', (form) => {
    expect(read(...linesOf(form)).lanesFrom).toBe('nothing');
  });

  it('take ticks for the time', () => {
    const log = read('0100 VOTE S1 up', '0104 SEND S2 up', '0230 VOTE S1 up');
    expect(lanesOf(log)).toBe('S1 S2 S1');
    expect(entriesOf(log)[1]).toMatchObject({ time: '0104', words: 'SEND S2 up' });
  });

  it('give all lines to a server that names itself once', () => {
    expect(lanesOf(read('{"msg":"up","local-member-id":"ab"}', '{"msg":"slow","remote-peer-id":"cd"}'))).toBe('ab ab');
  });

  it('are found after a long preamble', () => {
    const log = read(...Array(2000).fill('compiling'), ...Array(1000).fill(linesOf('S% is up')).flat());
    expect(log.executions[0]?.hosts).toEqual(['S1', 'S2']);
  });

  it('keep a stack trace with its line', () => {
    expect(lanesOf(read('S1 fails', 'java.io.IOException: no', '\tat a.B(B.java:1)', 'S2 up', 'the end'))).toBe(
      'S1 S2 -',
    );
    expect(lanesOf(read('a1 | fails', 'a1 |   at b', 'a2 |   at c'))).toBe('a1 a2');
  });

  it('begin anew with each test, which has the start of its servers', () => {
    const log = read(
      '=== RUN TestA',
      'S1 up',
      'Test (1): a ...',
      'S2 up',
      '  ... Passed',
      'Test (1): empty ...',
      'Test (1): b ...',
      'S1 up',
    );
    expect(lanesOf(log)).toBe('- S1 - S2 - | - - S1');
    expect(log.executions.map(({ label }) => label)).toEqual(['Test (1): a', 'Test (1): b']);
  });
});

describe('several files', () => {
  it.each([
    [['10:00:01', '10:00:05', '10:00:02'], ['10:00:03'], 'a b a a', 'time'],
    [['23:59:58', '00:00:02'], ['00:00:01'], 'a b a', 'time'],
    [['2031-02-28T23:00:00Z', '2031-03-01T01:00:00Z'], ['2031-03-01T02:00:00+02:00'], 'a b a', 'time'],
    [['10:00:01.15', '10:00:01.7'], ['10:00:01.412'], 'a b a', 'time'],
    [['10:00:01', '10:00:03'], ['some time'], 'a a b', 'unmerged'],
    [['01/02/2031 10:00:01'], ['02/01/2031 10:00:00'], 'a b', 'unmerged'],
  ])('with %j and %j are in the order %s', (one, other, lanes, order) => {
    const log = readFiles([file(one, 'run/a/out.log'), file(other, 'run/b/out.log')]);
    expect([lanesOf(log), log.executions[0].isMerged, log.lanesFrom]).toEqual([lanes, order === 'time', 'files']);
  });

  it('are separate runs if they hold the same processes', () => {
    expect(lanesOf(readFiles(['a', 'b'].map((path) => file(['S1 up', 'S2 up'], path))))).toBe('S1 S2 | S1 S2');
  });

  const BACKLOGS = [0, 1, 0, 0, 1, 0];
  const peers = (row: (time: string, backlog: number) => string, head: string[] = [], hours = [10, 10]) =>
    hours.map((hour, peer) =>
      file(
        [...head, ...BACKLOGS.map((backlog, second) => row(`${hour}:00:0${second}.${peer}`, backlog))],
        `p${peer}.log`,
      ),
    );
  const hostsOf = (files) => readFiles(files).executions.map(({ hosts }) => hosts.join(' '));

  it.each([
    ['a table', peers((time, backlog) => `${time},tick,${backlog}`, ['when,kind,backlog'])],
    ['a table with tabs', peers((time, backlog) => `${time}\t${backlog}\ttick`, ['when\tbacklog\tkind'])],
    ['a table without headings', peers((time, backlog) => `${time};send;${backlog}`)],
    ['a field', peers((time, backlog) => `${time} backlog=${backlog} sends`)],
  ])('are the processes of one run, although %s has small numbers', (_, files) => {
    expect(hostsOf(files)).toEqual(['p0 p1']);
    expect(entriesOf(readFiles(files)).at(-1).words).toMatch(/^\w/);
  });

  it('are separate runs if such numbers come at different times, or their heading names a process', () => {
    expect(hostsOf(peers((time, id) => `${time} philosopher ${id} eats`, [], [10, 11]))).toEqual(['0 1', '0 1']);
    expect(hostsOf(peers((time, id) => `${time},${7 + id},${id}`, ['when,backlog,Node ID']))).toEqual(['0 1', '0 1']);
    expect(hostsOf(peers((time, id) => `${time},${id}`, ['when,backlog'], [10]))).toEqual(['p0']);
  });

  const REPLICAS = file(['10:00:01 replica1 stores', '10:00:03 replica2 stores', '10:00:05 replica1 stores'], 'r.log');

  it.each([
    [['10:00:02 watching'], 'replica1 monitor replica2 replica1'],
    [['watching'], 'replica1 replica2 replica1 monitor'],
    [
      ['06 watching', '07 replica2 is silent', '08 announcing', '09 done'].map((line) => `10:00:${line}`),
      'replica1 replica2 replica1 monitor monitor monitor monitor',
    ],
  ])('give one that names no writer a lane of its own: %j', (lines, lanes) => {
    expect(lanesOf(readFiles([REPLICAS, file(lines, 'monitor.log')]))).toBe(lanes);
  });

  it('give it none if the user has refused files as processes', () => {
    const hints = { version: 1, rules: [], refused: [{ meaning: 'process', by: 'file' }] } as const;
    expect(lanesOf(readFiles([REPLICAS, file(['10:00:06 watching'], 'm.log')], hints))).toMatch(/ -$/);
  });
});

describe('a refusal', () => {
  it('names its cause', () => {
    expect(() => read(' ')).toThrow('empty');
    expect(() => read('a'.repeat(MAX_PLAIN_LOG_BYTES + 1))).toThrow('at most 64 MB');
    expect(() => read('a\n'.repeat(MAX_PLAIN_LOG_LINES + 1))).toThrow('too many lines');
    expect(() => read(...Array.from({ length: 1001 }, (_, id) => `n${id} | up`))).toThrow('too many processes');
    expect(() => read('=== RUN A\nS1 up\n'.repeat(5001))).toThrow('too many executions');
  });

  it.each([
    '',
    'raft proceses=3\n1s crash S1\n1s crash S2\n2s heal',
    'rafft\n@1s crash S1',
    'We met at 10:00:00 today.\nIt was an ERROR.',
    'Step 1: mix\nStep 2: bake\nStep 3: eat',
    'a,b\n1,2\n1,3\n1,4',
  ])('takes %j for no log', (text) => {
    expect(looksLikeLog(text)).toBe(false);
  });
});

describe('a file that is not in the order of time', () => {
  it('is read from its end if the newest line is first', () => {
    const log = read('10:00:04 S1 serves', '10:00:03 S1 becomes leader', '10:00:02 S2 waits', '10:00:01 S1 waits');
    expect(log.executions[0]).toMatchObject({
      isReversed: true,
      line: Int32Array.of(4, 3, 2, 1),
      roles: [{ entry: 2, until: 3 }],
    });
  });

  it('is merged if grep has joined it', () => {
    const log = read('n1.log:10:00:01 up', 'n1.log:10:00:05 down', 'n2.log:10:00:02 up', 'n2.log:10:00:06 down');
    expect(lanesOf(log)).toBe('n1 n2 n1 n2');
  });

  it('keeps its order at midnight, and where clocks only differ', () => {
    for (const log of [read('23:59:59 S1 a', '00:00:01 S2 b'), read('10:00:05 S1 a', '10:00:01 S2 b', '10:00:06 S1 c')])
      expect(log.executions[0]).toMatchObject({ isReversed: false, isMerged: false });
  });
});
