/** Claims judge the initial state, and a correct algorithm is never blamed for it. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { verify } from '../../src/node/api/index.ts';
import { outcomeOf } from '../../src/story/outcome/outcome.ts';
import { counter } from '../support/counter.ts';
import { runText } from '../support/gallery-run.ts';
import { protocols } from '../support/tested-protocols.ts';

const checked = counter();
const IMPOSSIBLE = 'raft processes=3 duration=1s\ninitial S1 log=1,1,3\ninitial S2 log=1,2,3';
const MESSAGE = 'The initial logs of S1 and S2 both have term 3 at index 3, but differ at index 2.';
const violations = ({ verdicts }) => verdicts.filter(({ holds, type }) => holds === false && type === 'safety');

it.each(['', '@500ms C1 write x=1', '@0s crash S2', '@0s pause S2', '@0s trigger S1 timer=electionTimeout'])(
  'logs that do not match break the claim at time 0, with "%s"',
  (line) => {
    const run = runText(`${IMPOSSIBLE}\n${line}`);
    expect(run.status).toBe('finished');
    expect(violations(run)[0]).toMatchObject({ claim: 'log-matching', at: 0, message: MESSAGE });
    expect(outcomeOf(run).text).toContain('No run of Raft leads to these initial logs.');
  },
);

it('a disk that is wiped before the start has no initial log', () => {
  expect(violations(runText(`${IMPOSSIBLE}\n@0s wipe S2`))).toEqual([]);
});

it('verify judges the start too', async () => {
  const { violation } = await verify(IMPOSSIBLE, { timeouts: 1 });
  expect(violation.message).toBe(`${MESSAGE} No run of Raft leads to these initial logs.`);
});

it('an initial vote counts', () => {
  const run = runText(
    'raft processes=3 duration=100ms\ninitial S1 term=1 votedFor=S2\n@1ms wipe S1\n@2ms trigger S3 timer=electionTimeout',
  );
  expect(violations(run).map(({ claim }) => claim)).toEqual(['one-vote-a-term']);
});

it('whenever Raft breaks from a random start, the start is named', async () => {
  const server = fc.tuple(
    fc.array(fc.integer({ min: 1, max: 3 }), { maxLength: 3 }),
    fc.nat(2),
    fc.constantFrom('null', 'S1', 'S2'),
  );
  const runs = (await fc.sample(fc.tuple(server, server, server), { seed: 1, numRuns: 200 })).map((servers, seed) => {
    const lines = servers.map(
      ([log, later, vote], place) =>
        `initial S${place + 1} log=[${log.toSorted()}] term=${Math.max(0, ...log) + later} votedFor=${vote}`,
    );
    return runText(
      [
        `raft processes=3 duration=2s seed=${seed}`,
        '@0s..800ms isolate S1',
        '@100ms..1.5s every=300ms C1 write x',
        ...lines,
      ].join('\n'),
    );
  });
  const broken = runs.filter((run) => violations(run).length > 0);
  expect(new Set(broken.map((run) => violations(run)[0].at === 0)).size).toBe(2);
  for (const run of broken) expect(outcomeOf(run).text).toMatch(/No run of Raft leads|initial state is impossible/);
});

it.each(protocols)('$id: no initial counter breaks a claim that holds without it', (protocol) => {
  const text = protocol.gallery[0].text.replace(/^initial.*$/gm, '');
  const usual = runText(text);
  const claims = (run) => violations(run).map(({ claim }) => claim);
  const lines = usual.scenario.processes.flatMap((id) =>
    ['term', 'token', 'value', 'epoch', 'count', 'sent', 'counter', 'clock', 'round']
      .filter((field) => protocol.parseInitial({ [field]: 7 }, id).ok)
      .map((field) => `initial ${id} ${field}=7`),
  );
  checked.add('counters', lines.length);
  expect(
    lines.filter((line) => claims(runText(`${text}\n${line}`)).some((one) => !claims(usual).includes(one))),
  ).toEqual([]);
});

checked.atLeast({ counters: 10 });
