import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { parseText } from '../../../src/core/scenario/text/text.ts';
import type { Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { catalog } from '../../../src/protocols/catalog.ts';
import { LEVELS } from '../../../src/protocols/isolation/algorithm/options.ts';
import { levelRun, summaryAt } from '../../../src/protocols/isolation/figures/level-summary.ts';
import { galleryOf, runText } from '../../support/gallery-run.ts';
import { brokenClaims, matches, steps } from '../../support/run-queries.ts';
import { anomalyIn, answersOf, runScript } from './script.ts';

const { run, textOf, edited } = galleryOf('isolation');

const endings = (simulation: Simulation) =>
  steps(simulation, 'decide').map(({ detail }) => `${detail.client} ${detail.reason ?? detail.outcome}`);
const summaryOf = (simulation: Simulation, at = simulation.reached) => summaryAt(atOnce(levelRun(simulation)), at);
const verdictOf = ({ verdicts }: Simulation, id: string) => verdicts.find(({ claim }) => claim === id);

describe('the two doctors', () => {
  it('both go off call under snapshot isolation, which breaks no claim of that level', () => {
    const simulation = run('write-skew');
    expect(matches(simulation, 'write-skew')).toHaveLength(1);
    expect(simulation.verdicts.map(({ holds }) => holds)).toEqual([null, true, true, true]);
  });

  it('are shown under each level', () => {
    const rows = LEVELS.map((level) => {
      const simulation = runText(`${textOf('side-by-side')}\nset level=${level}`);
      const { data, anomalies, waits } = summaryOf(simulation);
      return [endings(simulation).find((one) => one.startsWith('C2')), data, anomalies, waits];
    });
    expect(rows).toEqual([
      ['C2 commit', 'alice=off bob=off', 'write skew', 0],
      ['C2 commit', 'alice=off bob=off', 'write skew', 0],
      ['C2 deadlock', 'alice=off bob=on-call', '', 2],
      ['C2 stale-read', 'alice=off bob=on-call', '', 0],
      ['C2 serialization-failure', 'alice=off bob=on-call', '', 0],
    ]);
  });

  it('are summarized only up to the playhead', () => {
    expect(summaryOf(run('write-skew'), 150_000)).toMatchObject({
      data: 'alice=off bob=on-call',
      anomalies: '',
      messages: 10,
    });
  });

  it('leave a deadlock undecided if the run ends before the check', () => {
    const simulation = edited('deadlock', ['duration=500ms', 'duration=170ms']);
    expect(matches(simulation, 'deadlock')).toHaveLength(1);
    expect(verdictOf(simulation, 'deadlocks-end')?.holds).toBeNull();
  });
});

describe('statements', () => {
  it('add without a read is atomic under read committed', () => {
    const simulation = runScript('read-committed', '1 add key=x amount=1; 2 add key=x amount=-3; 1 commit; 2 commit');
    expect(summaryOf(simulation)).toMatchObject({ data: 'x=8 y=20', anomalies: '' });
  });

  it('add aborts on a text, and the statements up to the commit fail', () => {
    const simulation = runScript(
      'snapshot',
      '1 write x=a; 1 add key=x amount=1; 1 write y=1; 1 commit; 1 read y; 1 commit',
    );
    expect(simulation.trace.operations.map(({ status }) => status)).toEqual(['ok', 'fail', 'fail', 'fail', 'ok', 'ok']);
    expect([endings(simulation), answersOf(simulation, 1).reads]).toEqual([['C1 not-a-number', 'C1 commit'], '20']);
  });

  it('the first query takes the snapshot, not begin', () => {
    const script = '1 begin; 2 write x=11; 2 commit; 1 read x; 2 write x=12; 2 commit; 1 read x';
    expect(answersOf(runScript('snapshot', script), 1).reads).toBe('11 11');
  });

  it('update after a read loses nothing under read committed', () => {
    const script = '1 read x; 2 read x; 1 update set="x = x + 1"; 2 update set="x = x + 1"; 1 commit; 2 commit';
    const simulation = runScript('read-committed', script);
    expect([summaryOf(simulation).data, anomalyIn(simulation)]).toEqual(['x=12 y=20', 'non-repeatable read G-single']);
  });

  it('a dirty read breaks no claim of read uncommitted', () => {
    const simulation = runScript('read-uncommitted', '1 write x=1; 2 read x; 1 rollback; 2 commit');
    expect([verdictOf(simulation, 'no-dirty-reads')?.holds, summaryOf(simulation).anomalies]).toEqual([
      null,
      'dirty read',
    ]);
  });

  it.each([
    ['by-start', [1, 2, 3]],
    ['by-client', [2, 5, 1]],
  ])('transactions are numbered %s', (numbering, numbers) => {
    const simulation = runScript('snapshot', '2 read x; 2 commit; 2 read x; 1 read x', `set numbering=${numbering}`);
    expect(steps(simulation, 'begin').map(({ detail }) => detail.txn)).toEqual(numbers);
  });

  it.each([
    ['@1ms C1 add key=x amount=1.5', 'amount must be a whole number'],
    ['initial S1 x=1,2', 'x must be one text or number'],
  ])('%s is refused', (line, message) => {
    const parsed = parseText(`isolation\n${line}`, catalog);
    expect(parsed.ok ? '' : parsed.error[0]?.message).toContain(message);
  });
});

describe('a transaction commits whole or not at all', () => {
  it.each([
    ['the database crashes', ['@15ms..16ms crash S1']],
    ['its client crashes', ['@15ms..25ms crash C1']],
    ['its first statement is lost', ['@0ms drop C1-S1.1', 'set maxTries=1']],
    ['the answer to a statement is lost', ['@0ms drop S1-C1.2', 'set maxTries=1']],
    ['its second statement is lost', ['@0ms drop C1-S1.2', 'set maxTries=1']],
  ])('when %s', (_, lines) => {
    const simulation = runScript('snapshot', '1 write x=1; 1 write y=2; 1 commit', ...lines);
    expect([endings(simulation), summaryOf(simulation).data]).toEqual([['C1 disconnected'], 'x=10 y=20']);
  });

  it('when its client gives up on a statement that gets its lock later', () => {
    const script = '1 write x=1; 2 add key=x amount=5; 1 commit; 2 commit';
    const simulation = runScript('read-committed', script, 'set maxTries=1 requestTimeout=5ms');
    expect([endings(simulation), summaryOf(simulation).data]).toEqual([['C1 commit', 'C2 disconnected'], 'x=1 y=20']);
  });

  it('and once, when the answer to its commit is lost and the database restarts', () => {
    const faults = ['@0ms drop S1-C1.2', '@50ms..60ms crash S1'];
    const simulation = runScript('snapshot', '1 add key=x amount=1; 1 commit', ...faults);
    expect([answersOf(simulation, 1).commits, summaryOf(simulation).data]).toEqual([true, 'x=11 y=20']);
  });
});

it('says so where a cycle could span more commits than are checked together', () => {
  const simulation = runText(`isolation duration=2s
network delay=1ms
set level=serializable
@1ms C1 read x
@10ms..1.2s every=10ms C2 write x
@15ms..1.205s every=10ms C2 commit
@1.5s C1 commit`);
  expect(brokenClaims(simulation)).toEqual([]);
  expect(verdictOf(simulation, 'serializable')).toMatchObject({
    holds: null,
    message: expect.stringContaining('100 commits'),
  });
});
