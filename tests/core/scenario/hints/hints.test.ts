/** A line that is refused or misread gets a message that says how to write it. */
import { expect, it } from 'vitest';
import { parseScenario } from '../../../../src/core/scenario/text-or-json.ts';
import { catalog } from '../../../../src/protocols/catalog.ts';

function read(text: string) {
  const warnings: string[] = [];
  const parsed = parseScenario(text, catalog, ({ message }) => warnings.push(message));
  return { problems: parsed.ok ? [] : parsed.error.map(({ message }) => message), warnings };
}

const ELECTED = '"step role role=leader"';

it.each([
  [`@1s crash leader until ${ELECTED}`, `@1s crash leader ends=${ELECTED}`],
  ['@1s crash leader until step role role=leader', `@1s crash leader ends=${ELECTED}`],
  ['@1s isolate leader until a leader is elected', `@1s isolate leader ends=${ELECTED}`],
  [`@1s pause S1 until=${ELECTED}`, `@1s pause S1 ends=${ELECTED}`],
  [`@1s drop AppendEntries until ${ELECTED}`, `@1s drop AppendEntries ends=${ELECTED}`],
  [`@1s partition S1/rest till ${ELECTED}`, `@1s partition S1/rest ends=${ELECTED}`],
  ['when "crash" pause leader until "restart"', 'when "crash" pause leader ends="restart"'],
  ['@1s crash S1 until 2s', '@1s..2s crash S1'],
  ['@1s crash a follower', '@1s crash follower'],
  ['@1s crash a random follower', '@1s crash follower'],
  ['@1s isolate one of the followers', '@1s isolate follower'],
  ['@1s crash the current leader', '@1s crash leader'],
  ['@1s cut leader-a follower', '@1s cut leader-follower'],
  ['@1s cut S1>S2', '@1s cut S1->S2'],
  ['@1s cut *>S2', '@1s cut *->S2'],
  ['@1s cut all->S2', '@1s cut *->S2'],
  ['@1s cut S2->others', '@1s cut S2->*'],
  ['@1s drop S1>S2.1', '@1s drop S1-S2.1'],
])('for %s suggests %s', (line, suggested) => {
  const [problem] = read(`raft\n${line}`).problems;
  expect(problem).toContain(`write ${suggested}`);
  expect(problem).not.toContain('its own line');
});

it('names ends even if the condition is wrong too', () => {
  expect(read('raft\n@1s crash S1 until "nonsense"').problems).toEqual([expect.stringContaining('ends="…"')]);
});

it.each([`@1s when ${ELECTED} crash it`, `@1s..2s when ${ELECTED} crash it`, `when ${ELECTED} @1s crash it`])(
  'asks for a time or a condition in %s',
  (line) => expect(read(`raft\n${line}`).problems).toEqual([expect.stringContaining('not both')]),
);

it.each([
  ['raft\nnetwork service=2ms', 'model service=…'],
  ['raft service=2ms', 'model service=…'],
  ['raft\nmodel loss=5%', 'network loss=…'],
  ['raft\nset loss=5%', 'network loss=…'],
  ['raft\nnetwork heartbeat=20ms', 'set heartbeat=…'],
  ['raft\nset duration=4s', 'raft duration=…'],
  ['load-balancer\nnetwork service=2ms', '(model service=…) or a set line'],
  ['raft process=3', 'did you mean "processes"'],
])('names the line for the setting in %j', (text, hint) => {
  expect(read(text).problems).toEqual([expect.stringContaining(hint)]);
});

it.each([
  ['drop S1>S2', ['drop from S1 to S2', 'drop S1-S2.1', 'cut S1->S2']],
  ['duplicate S1 < S2', ['duplicate from S2 to S1', 'duplicate S2-S1.1']],
  ['drop leader>follower', ['drop from leader to follower', 'cut leader->follower']],
  ['drop AppendEntries S1>S2', ['drop AppendEntries from S1 to S2']],
])('runs %s, and says how to name a sender and a receiver', (fault, ways) => {
  for (const way of ways) {
    expect(read(`raft\n@1s ${fault}`)).toEqual({ problems: [], warnings: [expect.stringContaining(way)] });
    expect(read(`raft\n@1s ${way}`)).toEqual({ problems: [], warnings: [] });
  }
});

it.each([
  ['raft\nmodel queue=1 serviceTimes=random', 2],
  ['raft\nmodel queue=1000 serviceTimes=fixed', 0],
  ['raft\nmodel queue=1 serviceTimes=random service=1ms', 0],
  ['raft\nmodel queue=1 serviceTimes=random\n@1s slow leader by=1ms', 0],
  ['raft\nmodel queue=1\nvary service 1ms 2ms', 0],
  ['load-balancer\nmodel serviceTimes=random', 0],
  ['load-balancer\nmodel queue=1', 1],
])('warns of queue settings that do nothing in %j', (text, count) => {
  expect(read(text)).toEqual({
    problems: [],
    warnings: Array(count).fill('has no effect without model service=… or a slow fault'),
  });
});

it.each(['S1', 'head'])('says how a read in a chain gets to %s', (server) => {
  const { problems } = read(`chain\nrule serves-reads "true"\n@310ms C1 read x via=${server}`);
  expect(problems).toEqual([expect.stringMatching(/serves-reads.*craq/)]);
});
