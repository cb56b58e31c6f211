import { describe, expect, it } from 'vitest';
import { editedLog, entriesIn } from '../../../../src/app/tools/goals/card.ts';
import { completed, completionsAt } from '../../../../src/app/tools/goals/completions.ts';
import { examplesOf } from '../../../../src/app/tools/goals/examples.ts';
import { goalCards } from '../../../../src/app/tools/goals/goal-cards.ts';
import { conditionsOn, saysMore, withCondition, withPart } from '../../../../src/app/tools/goals/goal-text.ts';
import { collectSamples } from '../../../../src/app/tools/goals/samples.ts';
import { startCards, withStart } from '../../../../src/app/tools/goals/start-cards.ts';
import { printText } from '../../../../src/core/scenario/text/print.ts';
import { goalNames } from '../../../../src/core/sim/goal/names.ts';
import { readGoal } from '../../../../src/core/sim/goal/read-goal.ts';
import { openText } from '../../../../src/node/api/open-scenario.ts';

async function settingOf(text) {
  const { scenario, protocol } = await openText(text);
  const work = collectSamples(scenario, protocol);
  let step = work.next();
  while (!step.done) step = work.next();
  return { scenario, protocol, names: goalNames(scenario, protocol), samples: step.value };
}

const raft = await settingOf('raft processes=3 duration=1s\n@500ms C1 write x=a\n@700ms C1 read x');

describe('a card', () => {
  it.each([
    ['', 'S1.role', 'leader', 'S1.role = leader'],
    ['S1.role = leader', 'S2.log', '[3,3,4]', 'S1.role = leader and S2.log = [3,3,4]'],
    ['s1.Term==2 && step commit?', 'S1.term', '≥3', 'S1.term >= 3 and step commit'],
    ['step commit and S1.term = 2 and S2.term = 1', 'S1.term', '', 'step commit and S2.term = 1'],
    [
      'S1.term = 1 and S2.term = 1 or step commit',
      'S1.term',
      '2',
      '(S1.term = 1 and S2.term = 1 or step commit) and S1.term = 2',
    ],
    ['S1.role = leader then S1.term = 2', 'S1.role', 'down', 'S1.role = leader then S1.term = 2 and S1.role = down'],
    ['not S1.term = 1', 'S1.term', '2', 'not S1.term = 1 and S1.term = 2'],
    ['once(S1.term = 1 and S2.term = 1)', 'S2.term', '', 'once(S1.term = 1 and S2.term = 1)'],
    ['step commit while S1.term = 1', 'S1.term', '2', 'step commit while S1.term = 1 and S1.term = 2'],
    ['S1.term = S2.term + 1', 'S1.term', '2', 'S1.term = S2.term + 1 and S1.term = 2'],
    ['count(role =', 'S1.term', '2', 'S1.term = 2 and count(role ='],
    ['', 'S1.term', '>', ''],
    ['', 'S1.role', 'in doubt', 'S1.role = "in doubt"'],
    ['', 'S1.alice', 'on', 'S1.alice = "on"'],
    ['', 'A1.promised', '2.P1', 'A1.promised = 2.P1'],
  ])('changes “%s” at %s to “%s”, and nothing else', (goal, field, typed, expected) => {
    expect(withCondition(goal, field, typed)).toBe(expected);
  });

  it.each(['leader', 'pre-candidate', 'in doubt', 'on', 'a and b', '> 3', '!= none', '[]', '[1,2]', '-1', '1a', 'a)'])(
    'shows “%s” as it was set, in a valid goal',
    (typed) => {
      const goal = withCondition('step commit', 'S1.votedFor', typed);
      expect(conditionsOn(goal, 'S1.votedFor')).toEqual([typed]);
      expect(readGoal(goal, raft.names).ok).toBe(true);
    },
  );

  it('shows a typed goal, and does not edit what it cannot express', () => {
    const goal = 'S1.role = leader and S1.log = [3, 4] and S1.term > 1 and S1.term < 5 and S2.log != []';
    const [first, second] = goalCards(goal, raft).map(({ fields }) =>
      fields.map(({ kind, text }) => `${kind} ${text}`),
    );
    expect(first).toEqual(expect.arrayContaining(['role leader', 'fixed > 1, < 5', 'log [3, 4]']));
    expect(second).toEqual(expect.arrayContaining(['role ', 'fixed != []']));
    expect(saysMore('S1.term = 1', ['S1.term'])).toBe(false);
    expect(saysMore('crash then S1.term = 1', ['S1.term'])).toBe(true);
  });

  it('reads a log with any separator, and edits its entries', () => {
    expect(['1 1 2', '1,1,2', '[1, 1, 2]'].map(entriesIn)).toEqual(Array(3).fill([1, 1, 2]));
    expect(['add', 'remove', 'raise', 'lower'].map((edit) => editedLog([1, 2, 4], 1, edit)[0].join(''))).toEqual([
      '1224',
      '14',
      '134',
      '114',
    ]);
    expect(editedLog([], -1, 'add')[0]).toEqual([1]);
  });
});

describe('completion', () => {
  const at = (text) => completionsAt(text.replace('|', ''), text.indexOf('|'), raft.names, raft.samples);
  it.each([
    ['|', ['S1.', 'count(', 'step'], ['and', 'term']],
    ['s2.t|', ['S2.term'], ['S2.role']],
    ['S1.term |', ['=', '>='], ['and']],
    ['S1.role = |', ['leader', 'down'], ['S1.']],
    ['S1.role = pre-c|', ['pre-candidate'], ['candidate']],
    ['S1.votedFor = |', ['none'], ['leader']],
    ['S1.log[2] |', ['='], ['and']],
    ['S1.log = [1,2] |', ['and', 'then'], ['=', ')']],
    ['count(|', ['role', 'term'], []],
    ['count(role = leader |', [')'], []],
    ['count(role = leader) |', ['>='], ['and']],
    ['some(role = leader) |', ['and'], ['>=']],
    ['some(p, q: |', ['p.', 'q.'], ['role']],
    ['some(p, q: q.| )', ['q.term'], []],
    ['step |', ['commit'], ['AppendEntries']],
    ['step commit |', ['on', 'index', 'while'], ['to']],
    ['step commit on |', ['S1'], ['and']],
    ['step commit index |', ['>='], ['on']],
    ['send RequestVote |', ['to', 'term'], []],
    ['respond read on |', ['C1'], ['S1']],
    ['respond read result = |', ['a'], []],
  ])('at “%s”', (text, offered, left) => {
    const words = at(text).options.map((one) => one.text);
    expect(words).toEqual(expect.arrayContaining(offered));
    expect(words.filter((word) => left.includes(word))).toEqual([]);
  });

  it('replaces the word at the caret', () => {
    expect(completed('S1.ter > 1', at('S1.t|er > 1'), 'S1.term')).toEqual(['S1.term > 1', 8]);
    expect(completed('S1.role=', at('S1.role=|'), 'leader')).toEqual(['S1.role= leader ', 16]);
  });

  it('has examples that can be added to a goal', () => {
    const examples = examplesOf(raft.protocol, raft.names, raft.samples).map(({ text }) => text);
    expect(examples).toHaveLength(6);
    expect(readGoal(examples.reduce(withPart, 'S1.term = 1'), raft.names).ok).toBe(true);
  });
});

describe('the initial state', () => {
  const started = ({ scenario, protocol, samples }, texts) => {
    const [card] = startCards(scenario, protocol, samples);
    const fields = card.fields.map((field) => ({ ...field, text: texts[field.name] ?? field.text }));
    return withStart(scenario, protocol, { ...card, fields });
  };

  it('goes from a card to its line and back', () => {
    const { value } = started(raft, { log: '[1,1,2]', votedFor: 'S2' });
    expect(printText(value, raft.protocol)).toContain('initial S1 log=1,1,2 votedFor=S2');
    expect(startCards(value, raft.protocol)[0].fields).toMatchObject([
      { name: 'term', text: '', placeholder: '2' },
      { name: 'votedFor', text: 'S2' },
      { name: 'log', kind: 'log', text: '[1,1,2]' },
    ]);
    expect(started({ ...raft, scenario: value }, { log: '', votedFor: '' }).value.initial).toEqual({});
  });

  it("is refused in the protocol's words", () => {
    expect(started(raft, { log: '[2,1]' }).error).toContain('never fall');
  });

  it("has a store's keys, and no card for a process that stores nothing", async () => {
    const { scenario, protocol } = await openText('cache\n@1ms C1 write x=1');
    expect(startCards(scenario, protocol)).toMatchObject([{ id: 'D1', fields: [{ name: 'x' }] }]);
  });
});

describe('what a process is offered', () => {
  it('is only the roles of its own kind', async () => {
    const paxos = await settingOf('consensus processes=P1,A1,A2,A3 duration=1ms');
    const roles = ['fresh', 'promised', 'accepted'];
    expect(goalCards('', paxos)[1].fields[0].suggestions).toEqual(roles);
    const { options } = completionsAt('A1.role = ', 10, paxos.names, paxos.samples, paxos.protocol);
    expect(options.map(({ text }) => text)).toEqual([...roles, 'down']);
  });

  it.each(['quorum', 'chain'])('is either x or its alias value in %s', async (id) => {
    const setting = await settingOf(`${id} duration=1ms\ninitial S1 value=a\n@0s C1 read x`);
    const twins = (cards) =>
      cards.find((card) => card.id === 'S1').fields.flatMap(({ name }) => /^(?:x|value)$/.exec(name) ?? []);
    expect(twins(goalCards('', setting))).toEqual(['x']);
    expect(twins(goalCards('S1.value = a', setting))).toEqual(['value']);
    expect(twins(startCards(setting.scenario, setting.protocol))).toEqual(['value']);
  });

  it('says that a decision is that of the latest transaction', async () => {
    const { names, samples, protocol } = await settingOf('two-phase-commit duration=1ms');
    expect(completionsAt('S1.dec', 6, names, samples, protocol).options[0].detail).toContain('latest transaction');
  });
});
