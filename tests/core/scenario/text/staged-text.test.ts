/** Roles, conditions and kinds of message, as people type them. */
import { describe, expect, it } from 'vitest';
import { toJson } from '../../../../src/core/scenario/json/to-json.ts';
import { MAX_WATCHING } from '../../../../src/core/scenario/limits.ts';
import { encodeLink, encodeSealedLink } from '../../../../src/core/scenario/link/link.ts';
import { decodeLink } from '../../../../src/core/scenario/link/read-link.ts';
import { repairStatements } from '../../../../src/core/scenario/repair/repair-text.ts';
import { printText } from '../../../../src/core/scenario/text/print.ts';
import { parseUnrepaired } from '../../../../src/core/scenario/text/text.ts';
import { parseScenario } from '../../../../src/core/scenario/text-or-json.ts';
import { advance, begin } from '../../../../src/core/sim/engine/simulation.ts';
import { kindOf } from '../../../../src/interop/file-kind.ts';
import { loadFor } from '../../../../src/protocols/load-for.ts';
import { loaded, protocolOf } from '../../../../src/protocols/loading.ts';
import { stagesOf, successOf } from '../../../../src/story/goal.ts';
import { loopholesIn } from '../../../../src/story/loopholes.ts';

const RAFT = 'raft clients=2 duration=2s\n@500ms C1 write x=a';
const COMMIT = 'two-phase-commit processes=3 duration=2s\n@100ms C1 write x=1';
const CODE = `---
export default {
  state: { role: 'worker' },
  start(state, node) { node.send(node.all, { type: 'Ping', hops: 1 }) },
  on: { Ping(state) { state.role = 'boss' } },
}`;

async function read(text: string) {
  await loadFor(text);
  const warnings: string[] = [];
  const parsed = parseScenario(text, loaded, ({ message }) => warnings.push(message));
  const problem = parsed.ok ? '' : parsed.error.map(({ message }) => message).join('\n');
  const printed = parsed.ok ? printText(parsed.value, protocolOf(parsed.value)) : problem;
  return { scenario: parsed.value, printed, problem, warning: warnings.join('\n') };
}

describe('repairs', () => {
  // biome-ignore format: a table
  it.each([
    [RAFT, 'At 1 s: Crash the Leader for 500 ms.', '@1s..1.5s crash leader'],
    [RAFT, '@1s partition the leader | the Rest', '@1s partition leader/rest'],
    [RAFT, '@1s cut the leader → follower2', '@1s cut leader->follower2'],
    [RAFT, '- When “step role role=leader”, Isolate It after 20 ms, for 1 s.', 'when "step role role=leader" isolate it after=20ms for=1s'],
    [RAFT, "when 'respond write': c2 reads x after 1 s", 'when "respond write" C2 read x after=1s'],
    [RAFT, 'when respond write C2 read x', 'when "respond write" C2 read x'],
    [RAFT, 'when crash S1 restart S1', 'when "crash S1" restart S1'],
    [RAFT, 'when crash S1 and crash S2 pause S3 for 1s', 'when "crash S1 and crash S2" pause S3 for=1s'],
    [RAFT, "when respond read result='a' crash S1", `when "respond read result='a'" crash S1`],
    [RAFT, 'when "respond\nwrite" crash S1', 'when "respond write" crash S1'],
    [RAFT, 'when "respond write"\n  crash S1', 'when "respond write" crash S1'],
    [RAFT, 'when "send on the leader" crash it', 'when "send on leader" crash it'],
    [RAFT, 'when "send" C1 read x every 100 ms for 1 s', 'when "send" every=100ms C1 read x for=1s'],
    [RAFT, '@1s crash S1; when send crash it when "crash" C1 read x @1s drop AppendEntries', '@1s crash S1\nwhen "send" crash it\nwhen "crash" C1 read x\n@1s drop AppendEntries'],
    [RAFT, '@1s Drop AppendEntries entries.length &gt; 0 term != 2', '@1s drop AppendEntries entries.length > 0 term != 2'],
    [RAFT, '@1s drop S1 -> S2.3', '@1s drop S1-S2.3'],
    [RAFT, '@1s c1 write via = S1', '@1s C1 write via=S1'],
    [RAFT, '@1s c1 write for=1s', '@1s C1 write for=1s'],
    [RAFT, '@1s c1 cas after expected via value for', '@1s C1 cas after expected=via value=for'],
    [RAFT, 'When "send" C1 write after=1s after 2 s', 'when "send" C1 write after=1s after=2s'],
    [COMMIT, '@0s drop all Vote', '@0s drop Vote'],
    [COMMIT, '@0s Delay the First vote message From s1 by 300 ms', '@0s delay first Vote from S1 by=300ms'],
    [COMMIT, '@0s drop Vote to the Coordinator', '@0s drop Vote to T1'],
    [COMMIT, 'when "send Decision on Coordinator" crash the Coordinator', 'when "send Decision on T1" crash T1'],
    [COMMIT, 'when "Coordinator.decision = commit" crash in doubt', 'when "T1.decision = commit" crash inDoubt'],
    [COMMIT, '@0s drop Prepare value="to the s1"', "@0s drop Prepare value='to the s1'"],
  ])('%#: gives the result of the clean line', async (header, typed, clean) => {
    const { printed } = await read(`${header}\n${clean}`);
    expect(parseUnrepaired(`${header}\n${clean}`, loaded).error).toBeUndefined();
    expect((await read(`${header}\n${typed}`)).printed).toBe(printed);
    expect((await read(`${header}\n${clean}   # once, when it's "true"; also \`via\``)).printed).toBe(printed);
  });

  it.each([
    ['write x=1 via s4', 'write x=1 via=S4'],
    ['read via, Via: the Leader.', 'read via via=leader'],
    ['cas x expected 1 value 2 via Replica 4', 'cas x expected=1 value=2 via=S4'],
  ])('reads the server of %s', (typed, clean) => {
    const vocabulary = { protocol: loaded('raft'), cast: ['S4', 'C1'], names: [['Replica 4', 'S4']] };
    expect(repairStatements(`@1s C1 ${typed}`, vocabulary)).toEqual([`@1s C1 ${clean}`]);
  });

  it('tells a scenario by its condition', () => expect(kindOf('raft\nwhen "send" crash it')).toBe('scenario'));
});

describe('a near miss', () => {
  // biome-ignore format: a table
  it.each([
    ['crash T1 after send Prepare', 'when "send Prepare" crash T1', COMMIT],
    ['crash the Coordinator after it sends Decision', 'when "send Decision on T1" crash T1', COMMIT],
    ['@0s drop votes', '@0s drop Vote', COMMIT],
    ['@0s delay Vote for 300ms', '@0s delay Vote by=300ms', COMMIT],
    ['@0s lose Vote', '@0s drop Vote', COMMIT],
    ['@0s drop "Vote from S1"', '@0s drop Vote from S1', COMMIT],
    ['drop Vote when "send Prepare"', 'when "send Prepare" drop Vote', COMMIT],
    ['@900ms drop S1->* type=AppendEntries', '@900ms drop AppendEntries from S1', RAFT],
    ['@1s drop AppendEntries S1->S2', '@1s drop AppendEntries from S1 to S2', RAFT],
    ['crash leader when "respond write" for=1s', 'when "respond write" crash leader for=1s', RAFT],
    ['@1s crash leader when S1.term > 1', 'when "S1.term > 1" crash leader', RAFT],
    ['crash leader after 2nd respond write', 'when "2nd respond write" crash leader', RAFT],
    ['crash leader at 1s', '@1s crash leader', RAFT],
    ['after "respond write" crash leader', 'when "respond write" crash leader', RAFT],
    ['if S1 becomes leader then crash S1', 'when "S1.role = leader" crash S1', RAFT],
    ['on "respond write" C2 read x', 'when "respond write" C2 read x', RAFT],
    ['when "respond write" then crash leader', 'when "respond write" crash leader', RAFT],
    ['when a leader is elected then crash it', 'when "step role role=leader" crash it', RAFT],
    ['when "respond read result="a"" crash S1', `when "respond read result='a'" crash S1`, RAFT],
    ['drop heartbeats to S2', '@10ms drop AppendEntries entries.length=0 to S2', RAFT],
    ['@1s drop AppendEntries with length(entries)>0', '@1s drop AppendEntries entries.length>0', RAFT],
    ['when "send AppendEntries length(entries) > 0" crash it', 'when "send AppendEntries entries.length > 0" crash it', RAFT],
    ['@1s partition leader from the others', '@1s partition leader/rest', RAFT],
  ])('%s gets a line that parses', async (typed, meant, header) => {
    expect((await read(`${header}\n${typed}`)).problem.slice(-meant.length)).toBe(meant);
    expect(parseUnrepaired(`${header}\n${meant}`, loaded).ok).toBe(true);
  });

  it.each(['crash S9', 'S1 write', 'T7 read x', 'C1 fly x', 'crash S1 when pigs fly', 'delay AppendEntries'])(
    '%s gets no line that is refused',
    async (typed) => expect((await read(`${RAFT}\n${typed}`)).problem).toMatch(/^(?!.*(?:@10ms|when "))./),
  );
});

describe('warnings', () => {
  it.each([
    ['when "send AppendEntries trem=2" crash it', 'did you mean "term"'],
    ['@0s drop 2nd AppendEntries from leader trem=2', 'did you mean "term"'],
    ['when "count(send RequestVote) = 2" C1 read x', 'counts processes'],
    ['when "send" C1 write x:1', 'the key is "x:1"'],
    ['when "send" C1 write x=1,y=2', 'it is one value'],
    ['goal "not 2nd send on leader then crash"', 'true at once'],
  ])('%s gets one', async (line, warning) => expect((await read(`${RAFT}\n${line}`)).warning).toContain(warning));

  it.each([
    '@0s drop AppendEntries to S1,S2 entries.length>0 term==1',
    'when "send" drop AppendEntries from it entries.length=0',
    'goal "2nd send RequestVote or send AppendEntries on leader to follower"',
    'goal "not 2nd send RequestVote on candidate"',
    'goal "send to down"',
  ])('%s gets none', async (line) =>
    expect(await read(`${RAFT}\n${line}`)).toMatchObject({ problem: '', warning: '' }),
  );

  it.each([
    ['9th send AppendEntries on leader', []],
    ['9th send AppendEntries then respond write', [1]],
  ])('%s has only the stages that are written', async (goal, stages) => {
    const { scenario } = await read(`${RAFT}\ngoal "${goal}"`);
    const run = advance(begin(scenario, protocolOf(scenario)), scenario.duration);
    expect(stagesOf(run).map(({ number }) => number)).toEqual(stages);
    expect(loopholesIn(run, successOf(run).at)).toEqual([]);
  });
});

describe('refusals', () => {
  it.each([
    ['when "send"', 'then a fault or a request'],
    ['when "send crash it', 'never closed'],
    ['when "send Votes" crash it', '"Votes" is not a name'],
    ['when "S1.log = 1" crash it', 'list'],
    ['when "21st send" crash it', 'up to the 20th'],
    ['when "send" drop S1-S2.1', 'name a kind of message'],
    ['when "send" restart it for=1s', 'it has no end'],
    ['when "send" crash it for=1', 'unit'],
    [`when "${'send or '.repeat(60)}send" crash it`, '400'],
    ['when "20th send while (20th send while (20th send))" crash it', 'another within it'],
    ['when "some(p, q, r: 6th send)" crash it', 'too costly'],
    ['when "some(p, q, r, s: p.term > 9)" crash it\n'.repeat(11), 'too costly'],
    ['@1s crash it', 'begin the line with when'],
    ['@1s crash rest', 'only in a partition'],
    ['@1s crash leeder', 'did you mean "leader"'],
    ['@1s crash S1 after=1s', 'needs a condition'],
    ['@1s..2s crash S1 for=1s', 'an end already'],
    ['@1s drop Pizza', 'not a kind of message'],
    ['@1s drop AppendEntries term=S1.term', 'fixed values'],
  ])('%s names its cause', async (line, cause) => expect((await read(`${RAFT}\n${line}`)).problem).toContain(cause));

  it.each(['when "send" C1 read x', '@1s drop AppendEntries'])('limits the lines like %s', async (line) => {
    expect((await read(RAFT + `\n${line}`.repeat(MAX_WATCHING))).problem).toBe('');
    expect((await read(RAFT + `\n${line}`.repeat(MAX_WATCHING + 1))).problem).toContain(`at most ${MAX_WATCHING}`);
  });
});

it.each([
  ['When receive Ping, crash the boss', 'printed', 'when "receive Ping" crash boss'],
  ['crash boss after receive Ping', 'problem', 'when "receive Ping" crash boss'],
  ['@1s crash chief', 'problem', '"chief" is no process'],
  ['@0s drop Ping hosp=1', 'warning', 'did you mean "hops"'],
])('reads %s above own code', async (line, part, text) => {
  expect((await read(`custom\n${line}\n${CODE}`))[part]).toContain(text);
});

describe('round trips', () => {
  it.each([
    `${RAFT}\n@1s partition leader,follower2/rest\n@1s drop AppendEntries term<3 entries.length>=1 term <= 2`,
    `${RAFT}\nwhen "S1.term < 2 and respond read result = \\"a_b\\"" isolate it after=20ms for=1s`,
    `${RAFT}\nwhen "2nd respond write" every=100ms C2 write for=1 for=1s`,
    `custom\nwhen "receive Ping" crash boss for=1s\n@0s drop Ping from worker hops<2\n${CODE}`,
    `${COMMIT}\n@0s drop first Prepare value!='a b'`,
  ])('%#: text, JSON and links give the same scenario', async (text) => {
    const { scenario, printed, problem } = await read(text);
    expect(problem).toBe('');
    const protocol = protocolOf(scenario);
    expect((await read(printed)).scenario).toEqual(scenario);
    expect((await read(JSON.stringify(toJson(scenario, protocol)))).scenario).toEqual(scenario);
    for (const encode of [encodeLink, encodeSealedLink]) {
      const link = encode(scenario, protocol, { at: 1000 });
      expect(decodeLink(link, loaded).value).toEqual({ scenario, view: { at: 1000 } });
      const decoded = link.replace(/%(?:22|27|3C|3E)/g, decodeURIComponent);
      for (const damaged of [`${link}).`, `${link}</a>`, decoded, link.replaceAll(';', '%3B')])
        expect(decodeLink(damaged, loaded).value, damaged).toMatchObject({ scenario, view: { at: 1000 } });
    }
  });
});
