import { describe, expect, it } from 'vitest';
import { faultsProblem } from '../../../src/analysis/programs/faults.ts';
import { NodeLog } from '../../../src/analysis/programs/live/node-log.ts';
import { nemesisFaults } from '../../../src/analysis/programs/nemesis.ts';
import type { Program, StartProgram } from '../../../src/analysis/programs/program.ts';
import { RealTimeRun } from '../../../src/analysis/programs/real-time.ts';
import { runVirtual } from '../../../src/analysis/programs/run-virtual.ts';
import { nodesOf, settingsOf, settingsProblem, type TestSettings } from '../../../src/analysis/programs/settings.ts';
import { hashOf } from '../../../src/analysis/programs/tape-file.ts';
import type { Fault } from '../../../src/core/model/scenario.ts';
import { linksCutBy } from '../../../src/core/sim/network/links.ts';
import { echo, expectReplay, flooding, toy } from './toys.ts';

const ECHO = settingsOf({ workload: 'echo', nodeCount: 2, timeLimit: 3, rate: 20 });
const BROADCAST = settingsOf({ workload: 'broadcast', timeLimit: 3, rate: 20 });
const SECOND = { at: 1_000_000, until: 2_000_000 };

describe('a test on the virtual clock', () => {
  it.each([
    ['grid', 56, 800],
    ['tree4', 24, 500],
  ] as const)('floods the %s as in Maelstrom’s tutorial', (topology, messagesPerBroadcast, diameterMs) => {
    const settings = settingsOf({
      workload: 'broadcast',
      nodeCount: 25,
      timeLimit: 10,
      rate: 100,
      latency: 100,
      topology,
    });
    const { judgement, history, messages } = runVirtual(settings, flooding());
    expect(judgement.verdict).toBe('holds');
    expect(history.length / 1025).toBeCloseTo(1, 1);
    expect(messages.betweenServers).toBe(messagesPerBroadcast * history.filter(({ f }) => f === 'broadcast').length);
    expect(judgement.stableLatencies?.max).toBeGreaterThan(diameterMs - 50);
    expect(judgement.stableLatencies?.max).toBeLessThanOrEqual(diameterMs);
  });

  it('depends only on settings and faults, and keeps its beginning under a shorter time limit', () => {
    const settings: TestSettings = { ...BROADCAST, nemesis: ['partition', 'pause'], nemesisInterval: 0.3 };
    const { tape } = runVirtual(settings, flooding());
    expect(hashOf(runVirtual(BROADCAST, flooding(), { faults: tape.faults }).tape)).toBe(hashOf(tape));
    expect(hashOf(runVirtual({ ...settings, seed: 2 }, flooding()).tape)).not.toBe(hashOf(tape));
    const { turns } = runVirtual({ ...settings, timeLimit: 2 }, flooding()).tape;
    expect(turns.filter(([at]) => at < 2e6)).toEqual(tape.turns.filter(([at]) => at < 2e6));
  });

  it.each([{}, { until: 20_000_000 }])('makes its final reads after the last fault has ended: %o', (end) => {
    const faults: Fault[] = [{ kind: 'partition', groups: [['n0'], ['n1', 'n2', 'n3', 'n4']], at: 0, ...end }];
    expect(runVirtual(BROADCAST, flooding(), { faults }).judgement.verdict).toBe('violated');
    expect(runVirtual(BROADCAST, flooding(true), { faults }).judgement.verdict).toBe('holds');
  });

  it('starts a killed node with init, and keeps a paused one still', () => {
    const faults: Fault[] = [
      { kind: 'crash', process: 'n0', ...SECOND },
      { kind: 'pause', process: 'n1', ...SECOND },
    ];
    const { tape, history } = runVirtual(BROADCAST, flooding(true), { faults });
    expect(tape.log.find(({ node, at }) => node === 'n0' && at >= 1e6)?.text).toBe('init');
    expect(tape.turns.filter(([at, id]) => /n[01]/.test(id) && at >= 1e6 && at < 2e6)).toEqual([]);
    const unanswered = history.filter(({ status }) => status !== 'ok');
    expect(unanswered.map((one) => [one.node, one.error, (one.returnAt ?? 0) - one.invokeAt])).toEqual([
      ['n0', 'timeout', 5e6],
    ]);
  });

  it.each([
    ['constant', 0],
    ['uniform', 0.25],
    ['exponential', 0.39],
  ] as const)('draws %s delays between servers, and none for clients', (latencyDist, shareBelowHalf) => {
    const { trace } = expectReplay(runVirtual({ ...BROADCAST, latency: 10, latencyDist }, flooding(true)));
    const delays = { servers: [] as number[], clients: [] as number[] };
    for (let id = 0; id < trace.length; id += 1)
      if (trace.kind(id) === 'receive')
        delays[trace.address(id).includes('c') ? 'clients' : 'servers'].push(trace.at(id) - trace.at(trace.cause(id)));
    const { servers, clients } = delays;
    expect(Math.max(...clients)).toBe(0);
    expect(servers.reduce((a, b) => a + b) / servers.length / 10_000).toBeCloseTo(1, 1);
    expect(servers.filter((delay) => delay < 5000).length / servers.length).toBeCloseTo(shareBelowHalf, 1);
  });

  it('lets a node forward a request under the client’s name', () => {
    const proxy = toy(({ print }) => ({
      on: ({ line }) => print(JSON.stringify({ ...JSON.parse(line), dest: 'lin-kv' })),
    }));
    const result = runVirtual(settingsOf({ nodeCount: 2, concurrency: 4, timeLimit: 2, rate: 100 }), proxy);
    expect(result.judgement.verdict).toBe('holds');
    expect(expectReplay(result).scenario.processes).toEqual(['n0', 'n1', 'lin-kv']);
  });

  it('tells 64-bit ids apart', () => {
    let next = 2n ** 62n;
    const ids = toy(({ id, print }) => ({
      on: ({ src, body }) =>
        print(
          `{"src":"${id}","dest":"${src}","body":{"type":"generate_ok","in_reply_to":${body.msg_id},"id":${next++}}}`,
        ),
    }));
    expect(expectReplay(runVirtual({ ...ECHO, workload: 'unique-ids' }, ids)).verdicts[0]?.holds).toBe(true);
  });

  it('leaves timers that do nothing off the tape', () => {
    const ticking = toy(() => ({ on: ({ body, reply }) => reply({ echo: body.echo }), tick: () => {} }));
    expect(hashOf(runVirtual(ECHO, ticking).tape)).toBe(hashOf(runVirtual(ECHO, echo).tape));
  });
});

describe('a mistake', () => {
  it.each([
    ['got it', 'not-json'],
    ['42', 'not-a-message'],
    ['{"src":"n0","dest":"c0","body":{},"type":"x"}', 'not-a-message'],
    [`{"src":"n0","dest":"n0","body":${'['.repeat(201)}${']'.repeat(201)}}`, 'not-a-message'],
    ['{"src":"","dest":"c0","body":{}}', 'wrong-src'],
    ['{"src":"n0","dest":"n1","body":{}}', 'wrong-dest'],
    ['{"src":"n0","dest":"c0","body":{"type":"echo_ok"}}', 'no-in-reply-to'],
    ['{"src":"n0","dest":"c0","body":{"type":"pong","in_reply_to":2}}', 'bad-answer'],
  ])('ends the run without a verdict (%#)', (line, kind) => {
    const result = runVirtual(
      { ...ECHO, nodeCount: 1, concurrency: 1 },
      toy(({ print }) => ({ on: () => print(line) })),
    );
    expect(result.mistake).toMatchObject({ kind, node: 'n0', log: ['init', 'echo'] });
    expect(expectReplay(result).verdicts.map(({ holds }) => holds)).toEqual([null]);
  });

  it('is found in a node that ignores init or topology, or ends', () => {
    const silence = { lines: [], log: [] };
    const ended = { kind: 'exit', detail: 'ended' } as const;
    expect(runVirtual(ECHO, () => ({ step: () => silence })).mistake?.kind).toBe('no-init-ok');
    expect(
      runVirtual(
        BROADCAST,
        toy(() => ({ on: () => {} })),
      ).mistake?.kind,
    ).toBe('no-setup-ok');
    expect(runVirtual(ECHO, () => ({ step: () => ({ ...silence, ended }) })).mistake).toMatchObject(ended);
  });
});

describe('the limits', () => {
  it('refuse settings and faults by name', () => {
    expect(settingsProblem({ ...ECHO, nodeCount: 51 })).toBe('--node-count must be a number from 1 to 50');
    expect(settingsProblem({ ...ECHO, rate: 200_001 })).toBe('--rate must be a number from 0 to 200000');
    expect(faultsProblem(ECHO, [{ kind: 'crash', process: 'n2', at: 0 }])).toBe('"n2" is not a node of this test');
    expect(faultsProblem(ECHO, [{ kind: 'hold', at: 0 }])).toContain('cannot have the fault "hold"');
  });

  it('leave a storm of messages undecided', () => {
    const storm = toy(({ id, send }) => ({
      on: () => {
        for (let copy = 0; copy < 20; copy += 1) send(id === 'n0' ? 'n1' : 'n0', { type: 'again' });
      },
    }));
    expect(runVirtual(ECHO, storm).judgement).toMatchObject({
      verdict: 'undecided',
      message: expect.stringContaining('in flight'),
    });
  });

  it('abridge long messages on the tape, but not for their receiver', () => {
    const text = 'x'.repeat(400_000);
    const lengths = new Set<number>();
    const chatty = toy(({ send }) => ({
      on: ({ body, reply }) => (body.type === 'echo' ? reply({ echo: body.echo }) : lengths.add(body.text.length)),
      tick: () => send('n0', { type: 'state', text }),
    }));
    const { tape, judgement } = runVirtual(ECHO, chatty);
    expect([judgement.verdict, ...lengths]).toEqual(['holds', text.length]);
    expect(
      tape.turns
        .flatMap((turn) => turn[4])
        .findLast(([kind, to, body]) => kind === 'send' && to === 'n0' && JSON.stringify(body).includes('state'))?.[2],
    ).toHaveProperty('$abridged');
  });

  it('keep the beginning and the end of a long log', () => {
    const log = new NodeLog(100);
    for (let at = 0; at < 100; at += 1) log.add({ at, node: 'n0', text: String(at) });
    expect(
      log
        .lines()
        .map(({ text }) => text)
        .join(),
    ).toMatch(/^0,1,\[58 lines omitted\],60,.*,99$/);
  });
});

describe('the nemesis', () => {
  it.each([2, 3, 5])('gives a challenge with %i nodes five seconds with a partition and five without', (nodeCount) => {
    const faults = nemesisFaults(settingsOf({ nodeCount, nemesis: ['partition'] }), { at: 0, until: 20e6 });
    const seconds = Array.from({ length: 20 }, (_, second) => second * 1e6);
    const cut = seconds.filter((time) => faults.some(({ at, until }) => at <= time && time < until));
    expect(cut.length).toBeGreaterThanOrEqual(5);
    expect(cut.length).toBeLessThanOrEqual(15);
  });

  it.each([
    [1, []],
    [3, ['1,2', '2']],
    [5, ['1,4', '2,3', '3']],
    [25, ['1,24', '12,13', '13', '8,17']],
  ])('has every shape of partition for %i nodes, told by how many nodes each hears', (nodeCount, expected) => {
    const settings = settingsOf({ nodeCount, nemesis: ['partition'], nemesisInterval: 1 });
    const nodes = nodesOf(settings);
    const faults = nemesisFaults(settings, { at: 1000, until: 60e6 });
    const shapes = [...new Set(faults.map(({ at }) => at))].map((start) => {
      const cut = faults.filter(({ at }) => at === start).flatMap((fault) => linksCutBy(fault, nodes));
      const heard = nodes.map((_, to) => nodeCount - cut.filter((link) => link % nodeCount === to).length);
      return [...new Set(heard)].sort((a, b) => a - b).join();
    });
    expect([...new Set(shapes)].sort()).toEqual(expected);
  });
});

describe('a test in real time', () => {
  /** Output takes an irregular time, and none comes in the first 2 s. After 3 s the tester stalls for `stall` µs. */
  function inRealTime(settings: TestSettings, start: StartProgram, faults?: Fault[], stall = 0) {
    const programs = new Map<string, Program>();
    const signals: string[] = [];
    let inputs: [string, string][] = [];
    const run = new RealTimeRun(
      settings,
      {
        start: (node) => programs.set(node, start(node, 0)),
        write: (node, line) => inputs.push([node, line]),
        kill: (node) => {
          signals.push(`kill ${node}`);
          inputs = inputs.filter(([to]) => to !== node);
        },
        pause: (node) => signals.push(`pause ${node}`),
        resume: (node) => signals.push(`resume ${node}`),
      },
      { faults },
    );
    let now = 0;
    const clock = () => (now > 3e6 ? now + stall : now);
    for (let round = 0; run.advance(clock()) !== undefined; round += 1) {
      for (const [node, line] of now < 2e6 ? [] : inputs.splice(0, 3))
        run.output(clock(), node, programs.get(node)?.step(now, line) ?? { lines: [], log: [] });
      now += (round % 5) * 1700.5;
    }
    return { ...run.result(), signals };
  }

  it('begins load and faults when all nodes are ready, and replays', () => {
    const result = inRealTime(
      { ...BROADCAST, nemesis: ['partition', 'kill', 'pause'], nemesisInterval: 0.2 },
      flooding(),
    );
    expect(result.tape).toMatchObject({ repeatable: false, mistake: undefined, stopped: undefined });
    expect(result.history[0]?.invokeAt).toBeGreaterThan(2e6);
    expect(result.tape.faults[0]?.at).toBeGreaterThan(2e6);
    expectReplay(result);
  });

  it('passes kills and pauses on to the processes', () => {
    const span = { at: 3e6, until: 4e6 };
    const { signals } = inRealTime(ECHO, echo, [
      { kind: 'crash', process: 'n0', ...span },
      { kind: 'pause', process: 'n1', ...span },
    ]);
    expect(signals).toEqual(['kill n0', 'pause n1', 'resume n1']);
  });

  it('blames no node when the tester stalls', () => {
    expect(inRealTime({ ...ECHO, availability: 1 }, echo, [], 60e6).judgement.verdict).toBe('holds');
  });
});
