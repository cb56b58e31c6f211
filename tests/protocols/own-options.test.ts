/** What is promised and told when the processes have different values of an option. */
import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { tellRun } from '../../src/tell/tell-run.ts';
import { eventsOf, scenarioOf, whole } from '../laws/run.ts';

function runOf(...lines: string[]) {
  const { scenario, protocol } = scenarioOf(lines.join('\n'));
  return whole(scenario, protocol);
}

const verdictOf = (run, id) => run.verdicts.find(({ claim }) => claim === id);
const outcomeOf = (run) => atOnce(tellRun(run, { outcome: true })).outcome.text;

describe('quorums of single clients', () => {
  const requests = ['quorum clients=2 duration=1s', '@10ms C2 read x', '@200ms C1 write x=a', '@500ms C2 read x'];

  it('overlap if the writer’s W and the reader’s R do', () => {
    const run = runOf(...requests, 'set singleWriter=true R=1 W=1', 'set C1 W=3');
    expect(verdictOf(run, 'sees-last-write').holds).toBe(true);
    expect(outcomeOf(run)).not.toContain('R + W');
  });

  it('do not overlap because of a W that no write uses', () => {
    const run = runOf(...requests, 'set R=1 W=1', 'set C2 W=3');
    expect(verdictOf(run, 'sees-last-write').message).toContain('R + W = 2 is not more than N = 3');
  });

  it('are not linearizable if one reader does not write back', () => {
    const holds = (line) => verdictOf(runOf(...requests, line), 'linearizable').holds;
    expect([holds('set C2 writeBack=true'), holds('set C1 writeBack=true')]).toEqual([true, null]);
  });
});

it('a Raft leader with a longer lease than its followers serves an old value, which was not promised', () => {
  const run = runOf(
    'raft processes=3 clients=2 duration=3s',
    'set reads=lease',
    'set S1 leaderLease=2s electionTimeout=100ms',
    '@300ms C1 write x=old',
    '@400ms C2 read x',
    '@600ms partition S1,C2/S2,S3,C1',
    '@1s C1 write x=new',
    '@2400ms C2 read x',
  );
  expect(verdictOf(run, 'linearizable').holds).toBeNull();
  expect(outcomeOf(run)).toContain('leases of different lengths');
});

it('a chain’s lease ends before the control plane’s own failure timeout', () => {
  const lines = ['chain duration=1s', '@100ms..900ms every=70ms C1 read x', '@300ms cut M1->S3'];
  expect(eventsOf(runOf(...lines, 'set M1 detectAfter=120ms'))).toEqual(
    eventsOf(runOf(...lines, 'set detectAfter=120ms')),
  );
});

it('ZooKeeper ends each session after the timeout of its client', () => {
  const run = runOf(
    'zookeeper clients=2 duration=2500ms',
    'set sessionTimeout=3s',
    'set C1 sessionTimeout=600ms',
    '@500ms C1 read x',
    '@500ms C2 read x',
    '@1s crash C1',
    '@1s crash C2',
  );
  const ended = eventsOf(run)
    .map((event) => JSON.parse(event))
    .filter(({ name }) => name === 'time-out');
  expect(ended.map(({ detail }) => detail.client)).toEqual(['C1']);
});
