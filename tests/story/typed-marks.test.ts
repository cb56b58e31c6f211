/** Marks and conditions as people type them, and what the editors say back. */

import { expect, it } from 'vitest';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { explain, toLink } from '../../src/node/api/index.ts';
import { openScenario } from '../../src/node/api/open-scenario.ts';
import { placedMarks } from '../../src/story/marks/placed-marks.ts';
import { tellLine } from '../../src/story/paraphrase/tell-line.ts';
import { runText } from '../support/gallery-run.ts';

const RAFT = 'raft seed=42 duration=1.5s\n@1s crash S4\n';

async function warningsOf(text, use = toLink) {
  const warnings = [];
  await use(text, { onWarning: ({ message }) => warnings.push(message) });
  return warnings;
}

it.each([
  ['mark note at="first crash" on=leader text=Hi', { at: 1e6, on: 'S4' }],
  ['mark note at="first crash leader" on=s2 text=Hi', { at: 1e6, on: 'S2' }],
  ['mark stop at="first step role role=Leader"', { at: 168_129 }],
  ['mark hide at="first crash" on=down', { on: 'S4' }],
  ['mark view at=start view=Timeline', { view: 'timeline' }],
  ['Mark title at=Start text="ok"', { kind: 'title', at: 0 }],
  ['mark say at=start text=“领导者崩溃了，谁先发现？”', { text: '领导者崩溃了，谁先发现？' }],
  ['mark say at=First Crash text=The network is fine', { at: 1e6, text: 'The network is fine' }],
])('places %s', async (line, mark) => {
  const { scenario, protocol } = await openScenario(RAFT + line);
  expect(placedMarks(runToEnd(scenario, protocol))).toMatchObject([mark]);
  expect(await warningsOf(RAFT + line)).toEqual([]);
});

it.each([
  ['mark stop at="first send AppendEntry"', 'did you mean "AppendEntries"'],
  ['mark stop at="first step role trem=2"', 'did you mean "term"'],
  ['mark stop at="first send at>500"', 'needs a unit'],
  ['mark stop at="first step role role!=Follower"', 'write "follower"'],
  ['mark stop at="2nd crash"', 'lacks its event, the 2nd time that a process crashes'],
  ['mark view at=start view=log', 'did you mean "logs"'],
  ['mark hide at=end on=RequestVote', 'first send RequestVote'],
  ['mark hide at=start on=S9', '"S9" is not a process'],
  ['mark hide at=start on=leader', 'no process is leader'],
  ['mark hide at=start on="first send"', 'comes after'],
])('warns of %s', async (line, warning) => {
  expect(await warningsOf(RAFT + line, explain)).toEqual([expect.stringContaining(warning)]);
});

it('names the limit for a mark on a late event', async () => {
  const text = 'raft duration=8s\nset heartbeat=2ms\n@7.9s crash S1\nmark stop at="first crash"';
  expect(await warningsOf(text)).toEqual([expect.stringContaining('first 50,000 events')]);
});

it.each([
  ['mark title at=start text="The leader crashes and nobody notices it."', 'at most 40 characters'],
  ['mark stop at=begin', 'at is start, end or one event'],
  ['mark stop at=1s', '"near 1s event"'],
  ['mark stop at="100ms after first crash"', 'cannot count from an event'],
  ['mark stop at="last commit"', '"last step commit"'],
  ['mark say text=Hi', 'needs its moment'],
  ['when "recieve RequestVote" crash it', 'did you mean "receive"'],
  ['when "leader commits" crash it', '"step commit on leader"'],
  ['when "3rd write" crash S1', '"3rd operation write"'],
  ['goal "two leaders"', '"count(role = leader) >= 2"'],
  ['goal "leader.term >= 3"', '"some(role = leader and term >= 3)"'],
])('refuses %s with its cause', (line, message) => expect(openScenario(RAFT + line)).rejects.toThrow(message));

it.each([
  ['goal "S1.term > 2 then crash S2"', 'the term of S1 is above 2, and then S2 crashes'],
  ['goal "once(S1.term > 2) and crash"', 'at some time the term of S1 is above 2 and a process crashes'],
  ['goal "crash S1 or crash S2 and pause"', 'S1 crashes or (S2 crashes and a process pauses)'],
  ['when "3rd send requestvote to s2" crash it', 'a process sends “RequestVote” to S2, 3 times'],
  ['when "2nd crash and 3rd pause" crash it', 'a process crashes, 2 times and a process pauses, 3 times'],
  [
    'when "step commit on leader" crash it',
    'for some process p, p takes a step “commit”, and right after it the role of p is leader',
  ],
  ['mark stop at="last step role role=Leader before 1s"', 'the last time that a process becomes leader before 1 s'],
  ['plot measure="count send from leader" seeds=3', 'the number of times that any leader sends a message'],
  ['plot measure="count send from S9"', ''],
])('says back %s', (line, words) => expect(tellLine(line, runText(RAFT)).join()).toBe(words));
