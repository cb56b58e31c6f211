import { describe, expect, it } from 'vitest';
import { loadFrontRun } from '../../../../src/app/pages/front/front-run.ts';
import { actionOffer } from '../../../../src/app/player/controls/action-offer.ts';
import { isWaitingAt, waitsOf } from '../../../../src/app/player/controls/waiting.ts';
import { atOnce } from '../../../../src/core/base/at-once.ts';
import { sendsHitBy } from '../../../../src/core/model/trace/fault-hits.ts';
import { encodeLink } from '../../../../src/core/scenario/link/link.ts';
import { decodeLink } from '../../../../src/core/scenario/link/read-link.ts';
import { printFaultLine } from '../../../../src/core/scenario/text/print.ts';
import { parseText } from '../../../../src/core/scenario/text/text.ts';
import { runToEnd, worldAt } from '../../../../src/core/sim/engine/simulation.ts';
import { traceHash } from '../../../../src/core/sim/trace-json.ts';
import { catalog } from '../../../../src/protocols/catalog.ts';
import { editMoment } from '../../../../src/store/edit-moment.ts';
import { runAfterEdit } from '../../../../src/store/follow-edit.ts';
import { faultLabels } from '../../../../src/story/faults/fault-label.ts';
import { beforeTarget } from '../../../../src/story/faults/staged-label.ts';
import { readChapter } from '../../../../src/story/moments/moments.ts';
import { galleryRun } from '../../../support/gallery-run.ts';

const CRASH = { fault: 'crash leader', title: '' };

function runOf(text: string) {
  const scenario = parseText(text, catalog).value;
  return runToEnd(scenario, catalog(scenario.protocol));
}

function press(run, action, cursor: number, selected = undefined) {
  const { protocol, scenario } = run;
  const point = { protocol, scenario, trace: run.trace, world: worldAt(run, cursor), at: editMoment(run, cursor) };
  const offer = actionOffer(run, point, action, selected);
  if (!offer.ok) return { reason: offer.error };
  const edited = runToEnd(offer.value.edit(scenario), protocol);
  const { faults } = edited.scenario;
  const [hit] = sendsHitBy(edited.trace, faults.length - 1);
  const at = hit === undefined ? faults.at(-1)?.at : edited.trace.at(hit);
  return { at, run: atOnce(runAfterEdit(edited, scenario)) };
}

const waitingAt = (run, at: number) => waitsOf(run).flatMap((wait) => (isWaitingAt(wait, at) ? wait.text : []));

describe('Crash the leader, on the front page', () => {
  it.each([0, 170, 450, 3000])('pressed every %i ms crashes three leaders, and then waits for a fourth', async (ms) => {
    const { scenario, protocol } = await loadFrontRun();
    let run = runToEnd(scenario, protocol);
    let at = 0;
    const crashed = [];
    for (let count = 1; count <= 3; count += 1) {
      ({ run, at } = press(run, CRASH, Math.min(at + ms * 1000, run.reached)));
      const { process, until } = run.scenario.faults.at(-1);
      expect(worldAt(run, at - 1).processes.find(({ id }) => id === process).snapshot.value).toBe('leader');
      expect(until).toBeUndefined();
      crashed.push(`${process} crashes`);
    }
    const { moments } = atOnce(readChapter(run, { from: 0, to: run.reached }));
    expect(moments.map(({ title }) => title)).toEqual(expect.arrayContaining(crashed));
    ({ run } = press(run, CRASH, at));
    expect(waitingAt(run, run.reached)).toEqual(['Waiting for a leader']);
    expect(press(run, CRASH, run.reached)).toEqual({ reason: 'Waiting for a leader. A second press adds nothing.' });
    const linked = decodeLink(encodeLink(run.scenario, protocol), catalog).value.scenario;
    expect(traceHash(runToEnd(linked, protocol).trace)).toBe(traceHash(run.trace));
  });
});

describe('a fault on a role', () => {
  const run = runOf('raft seed=42 duration=2s');

  it('is stored with the role and the time', () =>
    expect(printFaultLine(press(run, CRASH, 500_000).run.scenario.faults[0])).toBe('@500ms crash leader'));

  it('waits for the next leader if a waiting crash is about to hit this one', () => {
    const first = press(run, CRASH, 0);
    const second = press(first.run, { fault: 'isolate leader', title: '' }, first.at - 1);
    expect(waitingAt(second.run, first.at)).toEqual(['Waiting for a leader']);
    expect(second.at).toBeGreaterThan(first.at);
  });

  it('waits from the last election before the press until the next one', () => {
    const second = press(press(run, CRASH, 500_000).run, CRASH, 510_000);
    const waiting = [100_000, 510_000, second.at].map((at) => waitingAt(second.run, at));
    expect(waiting).toEqual([[], ['Waiting for a leader'], []]);
  });
});

describe('a fault at an event', () => {
  const run = runOf('raft seed=42 duration=20s');
  const AT_SEND = { fault: 'when "send AppendEntries" crash it', title: '' };

  it('skips more events than one count can name', () => {
    const { at } = press(run, AT_SEND, 1_000_000);
    expect(at).toBeGreaterThan(1_000_000);
    expect(at).toBeLessThan(1_100_000);
  });

  it('says so if a condition cannot name them all', () =>
    expect(press(run, AT_SEND, 19_000_000).reason).toMatch(/^This run is too long/));
});

describe('a fault on a kind of message', () => {
  const run = runOf('two-phase-commit duration=1s\nnetwork delay=20ms\n@50ms C1 write x=1\n@500ms C1 write x=2');
  const LOSE = { fault: 'drop first Vote', title: '' };

  it('hits the next one', () => expect(press(run, LOSE, 300_000).at).toBe(540_000));

  it('waits after the last one, and only once', () => {
    const first = press(run, LOSE, 900_000).run;
    expect(waitingAt(first, 900_000)).toEqual(['Waiting for the next “Vote” message']);
    expect(press(first, LOSE, 950_000).reason).toMatch(/A second press adds nothing/);
  });

  it('starts what it needs, but only if the run has no such message to come', () => {
    const action = { ...LOSE, starts: { request: 'write' } };
    expect(press(run, action, 900_000).at).toBe(940_000);
    expect(press(run, action, 300_000).run.scenario.workload).toHaveLength(2);
  });

  it('skips a message that the run loses already', () => {
    const lossy = runOf(
      'rpc duration=1s\nnetwork delay=10ms\nset work=20ms\n@100ms C1 append rent=7\n@0s drop S1-C1.1',
    );
    // The first reply is sent at 130 ms, and the reply to the retry at 260 ms.
    expect(press(lossy, { fault: 'drop first Reply', title: '' }, 0).at).toBeGreaterThan(250_000);
  });

  it('says so if nothing can cause one', () =>
    expect(press(runOf('tcp-reliability duration=2s'), { fault: 'drop first Data', title: '' }, 1_900_000)).toEqual({
      reason: 'That does not happen again in this run. Start again, and press earlier.',
    }));
});

describe('a request', () => {
  const run = runOf('raft seed=42 clients=1 duration=2s\n@500ms C1 write x=1');
  const added = (cursor: number, selected = undefined) =>
    press(run, { request: 'read' }, cursor, selected).run.scenario.workload.at(-1);

  it('is sent by an idle client', () => expect(added(1_000_000)).toMatchObject({ client: 'C1', op: 'read', key: 'x' }));
  it('gets a new client while the others wait for answers', () => expect(added(501_000).client).toBe('C2'));
  it('gets a new client while the others have requests to come', () => expect(added(300_000).client).toBe('C2'));
  it.each([
    ['@100ms C1 write x=1\n@300ms C2 write x=2', '3'],
    ['@100ms..300ms every=100ms C1 write x', '4'],
    ['@100ms C1 write x=a', 'b'],
  ])('writes the next value after %s', (lines, value) => {
    const { workload } = press(runOf(`raft clients=2 duration=2s\n${lines}`), { request: 'write' }, 1_500_000).run
      .scenario;
    expect(workload.at(-1).value).toBe(value);
  });
  it('goes to the selected server', () => expect(added(1_000_000, 'S2').via).toBe('S2'));
});

it.each(['smr', 'raft', 'chain'])('quick requests in %s wait for three clients, and all are answered', (id) => {
  let run = runOf(`${id} duration=2s`);
  const [action] = catalog(id).controls(run.scenario).actions;
  for (let count = 0; count < 7; count += 1) ({ run } = press(run, action, 500_000 + count * 2000));
  expect(run.scenario.clients).toHaveLength(3);
  expect(run.trace.operations.map(({ status }) => status)).toEqual(Array(7).fill('ok'));
});

describe('Propose, after Paxos has chosen a value', () => {
  const run = runOf('consensus duration=1s\nnetwork delay=10ms\n@100ms C1 write x=red');
  const [propose] = run.protocol.controls(run.scenario).actions;
  const toldAfter = (before) => {
    const after = press(before, propose, 500_000).run;
    const { moments } = atOnce(readChapter(after, { from: 0, to: after.reached }));
    return moments.flatMap(({ at, text }) => (at > 500_000 ? text : [])).join(' ');
  };

  it('goes to a proposer that does not know it, which learns it from the acceptors', () => {
    const told = toldAfter(runOf('consensus duration=1s\nnetwork delay=10ms\n@100ms C1 write x=red\n@0s cut P1-P2'));
    expect(told).toContain('P2 must propose red');
    expect(told).not.toContain('no new ballot');
  });

  it('says why no ballot starts if all proposers know it', () =>
    expect(toldAfter(run)).toContain('red is chosen. P1 knew that already, so it started no new ballot.'));
});

it.each([
  ['raft seed=42', 'crash leader', 0, 'The next leader is down'],
  [
    'raft seed=42',
    'when "send AppendEntries" crash it',
    500_000,
    'The sender is down, after a later “AppendEntries” is sent',
  ],
  [
    'raft seed=42',
    'when "receive RequestVote" pause it for=1s',
    0,
    'The receiver is paused, after the first “RequestVote” arrives',
  ],
  ['raft seed=42', 'drop first AppendEntries', 500_000, 'Lost: the next AppendEntries'],
])('in %s, the waiting fault %s has plain words that give nothing away', (head, fault, at, words) => {
  const { scenario, protocol } = press(runOf(`${head} duration=2s`), { fault, title: '' }, at).run;
  expect(faultLabels(protocol, scenario)(beforeTarget(scenario.faults[0]))).toBe(words);
});

it('gives a pause that is pressed at the end of a run the time to end', () => {
  const start = galleryRun('fencing/figure-8-5');
  const { run } = press(start, { fault: 'pause holder for=2s', title: '' }, start.reached);
  expect(run.scenario.faults.at(-1).until).toBeLessThan(run.reached);
});
