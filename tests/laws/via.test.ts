/** A request's `via` is the server that its client asks first. */
import { expect, it } from 'vitest';
import { normalScenario } from '../../src/core/scenario/normal.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { counter } from '../support/counter.ts';
import { runText } from '../support/gallery-run.ts';
import { picker } from '../support/random-clicks.ts';
import { casesPerProtocol } from '../support/run-count.ts';
import { protocols } from '../support/tested-protocols.ts';
import { scenarioOf, whole } from './run.ts';

const checked = counter();
const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);

it.each(protocols)('a client of $id first asks the server that its request names', (protocol) => {
  const pick = picker(SEED, protocol.id);
  const withChoice = protocol.gallery
    .map(({ text }) => scenarioOf(text).scenario)
    .filter((scenario) => scenario.workload.some(({ op }) => protocol.entryPoints(op, scenario).length > 0));
  for (let round = 0; withChoice.length > 0 && round < casesPerProtocol(6); round += 1) {
    const scenario = pick(withChoice);
    const workload = scenario.workload.map((request) => {
      const servers = protocol.entryPoints(request.op, scenario);
      return servers.length > 0 ? { ...request, via: pick(servers) } : request;
    });
    const run = whole(normalScenario({ ...scenario, workload }, protocol).value, protocol);
    const { trace } = run;
    const viaOf = (id: number) => trace.asked(trace.subject(id)).via;
    const chosen = trace.calls().filter((id) => trace.kind(id) === 'invoke' && viaOf(id));
    expect(chosen.length, scenario.title).toBeGreaterThan(0);
    checked.add('requests', chosen.length);
    for (const id of chosen) {
      const send = trace.next('send', id);
      expect(trace.lanes[trace.to(send)], scenario.title).toBe(viaOf(id));
      expect(JSON.stringify(trace.extra(send))).not.toContain('"via"');
    }
    expect(
      moments(run)
        .map(({ text }) => text)
        .join(),
    ).not.toContain('undefined');
  }
});

it('one client loses a write through two replicas whose clocks differ', () => {
  const run = runText(`lww clients=1 duration=2s
break wall-clock-stamps
@0s skew S2 by=-2s
@100ms C1 write x=a via=S1
@500ms C1 write x=b via=S2
@900ms C1 read x`);
  expect(run.trace.operations.at(-1).result).toBe('a');
  expect(moments(run).map(({ said }) => said.data)).toContainEqual(['C1', '“x=b”', expect.stringMatching(/^S2\b/)]);
});

it('a Raft client goes on to other servers if the chosen one is down', () => {
  const { trace } = runText('raft duration=3s\n@0s crash S3\n@1s C1 write x=1 via=S3');
  expect(trace.operations).toMatchObject([{ via: 'S3', status: 'ok' }]);
});

it.each([
  ['1.6s', 'S4 steps down and deletes its conflicting entries'],
  ['2.51s', 'S4 replaces its entries'],
])('the story tells that an old leader loses its entry after healing at %s', (end, words) => {
  const run = runText(`raft seed=42 clients=2 duration=4s
@1s..${end} partition S4,S5,C1/S1,S2,S3,C2
@1s C1 write x=101 via=S4
@1s C2 write x=201 via=S1`);
  expect(
    moments(run)
      .map(({ text }) => text)
      .join(),
  ).toContain(words);
});

checked.atLeast({ requests: 200 });
