import { describe, expect, it } from 'vitest';
import { scenarioFields } from '../../../src/core/scenario/plain-scenario.ts';
import { printFaultLine } from '../../../src/core/scenario/text/print.ts';
import { runToEnd, worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { tellUnmade, whyStagedLineFailed } from '../../../src/story/staging/tell-staged.ts';
import { scenarioOf } from '../../laws/run.ts';

function run(...lines: string[]) {
  const { scenario, protocol } = scenarioOf(lines.join('\n'));
  return runToEnd(scenario, protocol);
}

function eventsOf({ trace }, kind: string, name?: string) {
  const all = Array.from({ length: trace.length }, (_, id) => trace.event(id));
  return all.filter((one) => one.kind === kind && (name === undefined || (one.type ?? one.name) === name));
}

const leadersOf = (raft) => eventsOf(raft, 'step', 'role').filter(({ detail }) => detail.role === 'leader');
const COMMIT = ['two-phase-commit duration=400ms', '@100ms C1 write x=1'];

describe.each([
  [1, '10ms'],
  [2, '0ms'],
  [3, '1..20ms'],
  [4, '5..15ms transport=reliable'],
])('with seed %i and delay=%s', (seed, delay) => {
  const varied = (header, ...lines) => run(`${header} seed=${seed}`, `network delay=${delay}`, ...lines);

  it('crashes the leader, and restarts the same server', () => {
    const raft = varied('raft duration=2s', '@1s..1.8s crash leader');
    const { process } = leadersOf(raft)[0];
    expect([...eventsOf(raft, 'crash'), ...eventsOf(raft, 'restart')]).toMatchObject([{ process }, { process }]);
  });

  it('lets the coordinator tell one database, and keeps what it has stored', () => {
    const commit = varied(...COMMIT, 'when "send Decision on T1" crash T1');
    expect(eventsOf(commit, 'receive', 'Decision').filter(({ from }) => from === 'T1')).toHaveLength(1);
    expect(JSON.stringify(worldAt(commit, commit.reached).processes.find(({ id }) => id === 'T1').stable)).toContain(
      'commit',
    );
  });

  it('crashes after the second vote, even if all arrive in one instant', () => {
    const commit = varied(...COMMIT, 'when "2nd receive Vote" crash it');
    expect(eventsOf(commit, 'receive', 'Vote')).toHaveLength(2);
  });

  it('makes a request after an answer', () => {
    const raft = varied('raft clients=2 duration=2s', '@0s C1 write x=1', 'when "respond write" C2 read x after=5ms');
    const [write, read] = raft.trace.operations;
    expect(read).toMatchObject({ invoke: write.return + 5000, result: '1' });
  });
});

it('stops entries while heartbeats pass', () => {
  const raft = run('raft duration=3s', '@1s C1 write x=1', '@900ms drop AppendEntries from leader entries.length>0');
  const arrived = eventsOf(raft, 'receive', 'AppendEntries').filter(
    ({ at, from }) => at > 920_000 && from === leadersOf(raft)[0].process,
  );
  expect(new Set(arrived.map(({ payload }) => payload.entries.length))).toEqual(new Set([0]));
});

it('drops the messages of the step that makes its condition true', () => {
  for (const condition of ['send Decision', 'T1.decision = commit']) {
    const commit = run(...COMMIT, `when "${condition}" drop Decision from T1`);
    expect(eventsOf(commit, 'receive', 'Decision').filter(({ from }) => from === 'T1')).toEqual([]);
  }
});

it('ranks holders by epoch, and gives each word another process', () => {
  const raft = run('raft duration=3s', '@1s partition leader,follower/rest', '@2s pause leader2', '@2s crash leader');
  const [old, next] = leadersOf(raft).map(({ process }) => process);
  const [split, pause, crash] = raft.scenario.faults;
  expect(split.groups.map(({ length }) => length)).toEqual([2, 3]);
  expect([split.groups[0][0], pause.process, crash.process]).toEqual([old, old, next]);
  const two = run('raft duration=2s', '@1s crash follower', '@1s crash follower', '@1.1s restart follower');
  expect(new Set(eventsOf(two, 'crash').map(({ process }) => process)).size).toBe(2);
  expect(eventsOf(two, 'restart')).toHaveLength(1);
});

it('takes a name before a role', () => {
  expect(run('raft processes=a,b,leader duration=1s', '@0s crash leader').scenario.faults).toEqual([
    { kind: 'crash', at: 0, process: 'leader' },
  ]);
  expect(run('raft duration=1s', 'name S2 "Leader"', '@0s crash leader').scenario.faults[0].process).toBe('S2');
});

it('says why a line does nothing', () => {
  const raft = run(
    'raft duration=1s',
    '@10ms crash leader',
    'when "S1.term = 9" crash it',
    '@900ms drop RequestVote',
    'when "crash" C1 read x',
  );
  expect(eventsOf(raft, 'moot').map(({ fault }) => fault)).toEqual([0, 1, 2]);
  expect(raft.scenario.faults.map((fault) => whyStagedLineFailed(raft, fault)).map(String)).toEqual([
    expect.stringMatching(/0\.010.s, "leader" stands for no process/),
    'The condition "S1.term = 9" never comes true in this run.',
    'No message matches "RequestVote" while the fault lasts.',
  ]);
  expect(String(tellUnmade(raft))).toBe('C1 does not read. The condition "crash" never comes true in this run.');
});

it('gives a trace a plain fault for each message, and the written line beside them', () => {
  const commit = run(...COMMIT, '@0s delay Vote by=3ms');
  const [plain, written] = scenarioFields(commit);
  expect(written.faults).toEqual([{ kind: 'delay', at: 0, message: 'Vote', by: 3 }]);
  const hit = eventsOf(commit, 'fault').map(({ fault }) => plain.faults[fault].message);
  expect(hit).toEqual(eventsOf(commit, 'send', 'Vote').map(({ message }) => message));
});

it('keeps the condition of a fault that is ended, and the role of one that is moved', () => {
  const [fault] = run('raft duration=1s', 'when "step role role=leader" crash leader').scenario.faults;
  expect(printFaultLine({ ...fault, until: fault.at + 5000 })).toBe(
    'when "step role role=leader" crash leader for=5ms',
  );
  expect(printFaultLine({ ...fault, at: 900_000 })).toBe('@900ms crash leader');
});

it('stops a run whose faults hit too many messages', () => {
  const lines = Array.from({ length: 60 }, () => '@0s delay AppendEntries by=1us');
  expect(run('raft duration=60s', ...lines)).toMatchObject({ status: 'exhausted', limit: 'hits' });
});

it('refuses a goal that counts events for too many choices of processes', () => {
  expect(() => run('raft processes=9', 'goal "some(p,q,r: 6th send)"')).toThrow('too costly');
});

it.each(['@1s pause leader', 'when "send" pause it', '@1s drop RequestVote'])('repairs an ending after %s', (line) => {
  const [fault] = scenarioOf(`raft\n- ${line} ends=“step role role=leader”  # until then`).scenario.faults;
  expect(printFaultLine(fault)).toBe(`${line} ends="step role role=leader"`);
});

it.each([
  ['write x=a', 'x=a'],
  ['append x=a', 'x+=a'],
  ['write x=a', "'x=a'"],
])('a condition finds the entry of "%s" by its value %s', (request, value) => {
  const lines = ['raft duration=2s', '@500ms C1 write x=b', `@1s C1 ${request}`];
  const [pause] = eventsOf(run(...lines, `when "step append value=${value}" pause it`), 'pause');
  expect(pause.at).toBeGreaterThan(1_000_000);
});
