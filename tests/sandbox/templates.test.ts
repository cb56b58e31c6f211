/** Raft's elections as a template: each rule is worth having, and the roles that were taken make its statechart. */
import { expect, it } from 'vitest';
import { TEMPLATES } from '../../src/app/document/catalog/templates/templates.ts';
import { roleChartOf } from '../../src/core/sim/statechart/role-chart.ts';
import { broken, run } from './run-code.ts';

it.each([
  ['vote-once', 5, 'At most one leader in a term'],
  ['newest-log', 3, 'A leader has every entry that a majority has'],
])('elections of Raft without the rule %s break a claim, with seed %i', async (flaw, seed, claim) => {
  const text = TEMPLATES['raft-elections'].text.replace('\n---', `\nbreak ${flaw}\n---`);
  expect(broken(await run(text.replace('seed=1', `seed=${seed}`))).join()).toContain(claim);
});

it('roles that were taken make a statechart, with what led to them', async () => {
  const { trace, protocol } = await run(TEMPLATES['raft-elections'].text);
  const { states, transitions } = roleChartOf(trace, protocol.messages);
  expect(states.filter(({ initial }) => initial).map(({ name }) => name)).toEqual(['follower']);
  expect(transitions).toContainEqual(
    expect.objectContaining({
      from: 'role.follower',
      to: 'role.candidate',
      trigger: { kind: 'after', name: 'electionTimeout' },
    }),
  );
  expect(transitions).toContainEqual(
    expect.objectContaining({
      from: 'role.candidate',
      to: 'role.leader',
      trigger: expect.objectContaining({ name: 'RequestVoteReply' }),
    }),
  );
});
