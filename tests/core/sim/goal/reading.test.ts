/** A goal or rule is read as it was meant, or gets a message. */
import { describe, expect, it } from 'vitest';
import { parseNewScenario } from '../../../../src/core/scenario/text-or-json.ts';
import { runToEnd } from '../../../../src/core/sim/engine/simulation.ts';
import { openText } from '../../../../src/node/api/open-scenario.ts';
import { catalog } from '../../../../src/protocols/catalog.ts';

const STARTS = {
  vector: 'vector duration=1s',
  swim: 'swim duration=1s',
  pbft: 'pbft duration=1s',
  raft: 'raft processes=3 duration=1s\n@1ms trigger S1 timer=electionTimeout\n@100ms C1 write x=a\n@300ms C1 read x',
  commit: 'two-phase-commit duration=1s\n@10ms C1 write x=1',
  paxos: 'consensus duration=1s\n@10ms C1 write x=Red',
  quorum: 'quorum duration=1s\n@10ms C1 write x=a\n@200ms C1 write x=A\n@400ms C1 write x=yes',
};

async function read(start: string, line: string) {
  const text = `${STARTS[start]}\n${line}`;
  const warnings: string[] = [];
  const { scenario, protocol } = await openText(text, ({ message }) => warnings.push(message));
  const at = runToEnd(scenario, protocol).matches.find(({ situation }) => situation === 'goal')?.at;
  return { at, warning: warnings.join('\n'), isRefusedInEditors: !parseNewScenario(text, catalog).ok };
}

describe('a goal', () => {
  it.each([
    ['commit', 'S1.decision != None', 'S1.decision != none'],
    ['commit', 'S1.decision != nil', 'S1.decision != none'],
    ['commit', 'S1.decision = COMMIT', 'S1.decision = commit'],
    ['commit', "Step Decide outcome == 'Commit'", 'step decide outcome = commit'],
    ['commit', 'S1.prepared = True', 'S1.prepared = true'],
    ['commit', 'send Vote yes = yes', 'send Vote yes = true'],
    ['commit', 'COUNT(role = in_doubt) = 2', "count(role = 'in doubt') = 2"],
    ['raft', 'S2.votedFor = s1', 'S2.votedFor = S1'],
    ['commit', 'S1.role = in doubt', "S1.role = 'in doubt'"],
    ['paxos', 'A1.promised = 1.p1', 'A1.promised = 1.P1'],
    ['paxos', 'P1.decided = red', 'P1.decided = Red'],
    ['paxos', 'max(0, A1.promised) >= 1', 'max(A1.promised, 0) >= 1'],
    ['paxos', 'min(5, A1.promised) = 1', 'min(A1.promised, 5) = 1'],
  ])('in %s: %s means %s', async (start, loose, clean) => {
    const { at } = await read(start, `goal "${clean}"`);
    expect(at).toBeGreaterThan(0);
    expect(await read(start, `goal "${loose}"`)).toEqual({ at, warning: '', isRefusedInEditors: false });
  });

  it.each(['"COMMIT"', "'commit'"])('without quotes of its own may hold %s', async (word) => {
    expect(await read('commit', `goal S1.decision == ${word}`)).toEqual(
      await read('commit', 'goal "S1.decision = commit"'),
    );
  });

  it('keeps apart the values that clients write', async () => {
    const all = await Promise.all(['a', 'A', 'yes'].map((value) => read('quorum', `goal "S1.x = ${value}"`)));
    expect(all.map(({ at }) => Math.floor(at / 200_000))).toEqual([0, 1, 2]);
  });

  it.each([
    ['raft', 'S1.term > commitIndex', 'Write S1.commitIndex'],
    ['raft', 'S1.commitIndex != lastApplied', 'Write S1.lastApplied'],
    ['raft', 'S1.log[1].term = 1', 'compare S1.log[1] itself'],
    ['raft', 'S1.log != 1', 'length(S1.log)'],
    ['raft', 'S1.log.0 = none', 'write S1.log[1]'],
    ['raft', 'count(role = follower) != majority', 'majority (a word)'],
    ['raft', 'not respond read from S1', 'only a message has "from"'],
    ['commit', 'S1.prepared != 1', 'true or false'],
  ])('in %s: %s still opens, but is not judged', async (start, goal, cause) => {
    expect(await read(start, `goal "${goal}"`)).toEqual({
      at: undefined,
      warning: expect.stringContaining(cause),
      isRefusedInEditors: true,
    });
  });

  it.each([
    ['commit', 'S1.decision != committed', 'not a known value of S1.decision'],
    ['commit', "S1.decision != 'none'", 'without quotes'],
    ['commit', 'S1.decision > S2.decision', 'no order'],
    ['commit', 'S1.prepared != none', 'true or false'],
    ['commit', 'not send Vote vote = no', 'not a known field of "send Vote" (txn, yes)'],
    ['commit', "all(role = 'in doubt')", 'includes T1'],
    ['commit', 'S1.role = collecting', 'not a role of S1'],
    ['commit', 'count(send Prepare) = 3', 'processes, not events'],
    ['raft', 'step commit on S1, S2', 'any one of them'],
    ['quorum', 'S1.value = true', 'not a known value'],
    ['commit', 'count(decision = commit) = 3', 'goes over T1, S1'],
    ['raft', 'not crash on S2 then S1.role = leader', 'true at once'],
    ['raft', 'S1.votedFor = 2', 'S1, S2, S3'],
    ['raft', 'S1.votedFor != self', 'not a known value'],
    ['raft', 'S1.log > S2.log', 'length(S1.log)'],
    ['raft', 'respond read value = a', 'result'],
    ['raft', 'all(S1, S2: S1.term = S2.term)', 'variable'],
    ['raft', 'count(term = 1) >= 3/2 + 1', 'floor'],
    ['paxos', 'A1.acceptedBallot != promised', 'Write A1.promised'],
    ['paxos', 'A1.accepted = 1.P1', 'not a known value'],
    ['paxos', 'A1.promised = 1.1', '2.P1'],
    ['paxos', 'A1.promised = 1.P7', 'not a process'],
    ['paxos', 'A1.promised + 1 = 2', 'A1.promised.round'],
  ])('in %s: %s gets a warning', async (start, goal, cause) => {
    expect(await read(start, `goal "${goal}"`)).toMatchObject({
      warning: expect.stringContaining(cause),
      isRefusedInEditors: false,
    });
  });
});

describe('a rule', () => {
  it.each([
    ['votes >= servers // 2 + 1', 'floor(a / b)', true],
    ['votes >= servers # votes', 'write !=', false],
    ['"votes >= servers/2+1"', 'floor(n / 2) + 1', false],
    ['"(servers + 1) / 2 = votes"', 'does not round', false],
    ['"votes > min(servers, 1,000)"', 'thousands', false],
  ])('%s has two readings', async (text, cause, isRefusedInEditors) => {
    expect(await read('raft', `rule enough-votes ${text}`)).toMatchObject({
      warning: expect.stringContaining(cause),
      isRefusedInEditors,
    });
  });

  it.each([
    '"votes >= floor(servers / 2) + 1"',
    '"votes > servers / 3" // 2 of 3',
    'votes >= servers // all must vote',
  ])('%s has one', async (text) => {
    expect((await read('raft', `rule enough-votes ${text}`)).warning).toBe('');
  });

  it('with // in quotes is refused, with what to write', async () => {
    await expect(read('raft', 'rule enough-votes "votes > servers // 2"')).rejects.toThrow('floor(a / b)');
  });
});

it.each([
  ['raft', 'rule up-to-date "[lastTerm, lastIndex] >= [myLastTerm, myLastIndex]"', 'entry by entry'],
  ['vector', 'rule on-receive "max(clock, received) + 1"', 'every entry'],
  ['raft', 'rule next-index nextIndex - 1.460', 'thousands'],
  ['raft', 'rule next-index max(1, 1,5 * nextIndex)', 'a comma'],
  ['raft', 'rule enough-votes votes > servers / 2.000', 'changes nothing'],
  ['pbft', 'rule quorum "2/3 * replicas"', 'ceil'],
  ['swim', `rule update-wins "news = 'Dead'"`, 'did you mean "dead"'],
  ['swim', `rule update-wins "news = 'failed'"`, 'not a word that these rules know'],
])('in %s, %s runs with a warning', async (start, line, cause) => {
  expect((await read(start, line)).warning).toContain(cause);
});

it.each([
  ['rule enough-votes votes >= 2/3 servers', '2 * a'],
  ['rule enough-votes votes >= 0,5 * servers', 'decimal point'],
  ['rule enough-votes votes > [servers + 1] / 2', 'round brackets'],
  ['goal S1 is leader', 'S1.role ='],
  ['goal "max(term) > 1"', 'whose term?'],
  ['goal "crash S1 before crash S2"', 'A then B'],
  ['goal "crash S1 then timeout on S2"', 'timer on'],
  ['goal "S1.term = 1 /\\ S2.term = 1"', 'backslash'],
  ['rule later-term term # currentTerm', 'read as a comment'],
  ['rule next-index "nextIndex--"', 'only the new value'],
  ['rule next-index "nextIndex = nextIndex - 1"', 'only the new value'],
])('%s is refused with advice', async (line, advice) => {
  await expect(read('raft', line)).rejects.toThrow(advice);
});
