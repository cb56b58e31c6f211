/** Holds, moves, and the tree of moves. */
import { describe, expect, it } from 'vitest';
import { branchesOf, withLine } from '../../../src/core/hand/branches.ts';
import { holdAt, STEP } from '../../../src/core/hand/play.ts';
import { printText } from '../../../src/core/scenario/text/print.ts';
import { parseText } from '../../../src/core/scenario/text/text.ts';
import { runToEnd } from '../../../src/core/sim/engine/simulation.ts';
import { catalog } from '../../../src/protocols/catalog.ts';
import { loadFor } from '../../../src/protocols/load-for.ts';
import { momentAt } from '../../../src/story/moments/moment.ts';
import { scenarioOf } from '../../laws/run.ts';
import { Player } from '../../support/by-hand.ts';

const RAFT = 'raft processes=3 clients=0 duration=1s';
const timeout = (process: string) => ({ kind: 'trigger', process, timer: 'electionTimeout' }) as const;
const deliver = (message: string) => ({ kind: 'deliver', message }) as const;
const textOf = ({ run }: Player) => printText(run.scenario, run.protocol).split('\n').slice(1);

function run(text: string) {
  const { scenario, protocol } = scenarioOf(text);
  const simulation = runToEnd(scenario, protocol);
  const events = Array.from({ length: simulation.trace.length }, (_, id) => simulation.trace.event(id));
  const all = (kind: string) => events.filter((event) => event.kind === kind);
  return {
    ...simulation,
    all,
    arrivals: all('receive').map(({ at, message, copy = 1 }) => `${at / 1000} ${message}/${copy}`),
  };
}

describe('a hold', () => {
  const HELD = `${RAFT}\nnetwork loss=100%\n@0s hold\n@1ms trigger S1 timer=electionTimeout`;

  it('keeps messages and timers, and chance loses nothing', () => {
    const { arrivals, all } = run(`${HELD}\n@500ms deliver S1-S3.1`);
    expect(arrivals).toEqual(['500 S1-S3.1/1']);
    expect(all('timer')).toHaveLength(1);
    expect(all('lost')).toEqual([]);
  });

  it('lets what is overdue happen at its end', () => {
    const { arrivals } = run(`${RAFT}\n@0s..50ms hold\n@1ms trigger S1 timer=electionTimeout`);
    expect(arrivals.slice(0, 2).sort()).toEqual(['50 S1-S2.1/1', '50 S1-S3.1/1']);
  });

  it('doubles and loses, and a move without its message is moot', () => {
    const moves = '@2ms deliver S1-S2.1 keep=true\n@3ms deliver S1-S2.1\n@4ms lose S1-S3.1\n@5ms deliver S1-S3.1';
    const { arrivals, all } = run(`${HELD}\n${moves}`);
    expect(arrivals).toEqual(['2 S1-S2.1/1', '3 S1-S2.1/2']);
    expect(all('lost')).toMatchObject([{ at: 4000, message: 'S1-S3.1' }]);
    expect(all('moot')).toMatchObject([{ at: 5000 }]);
  });

  it('lets no message overtake on a FIFO link', () => {
    const moves =
      '@2ms trigger S1 timer=electionTimeout\n@3ms deliver S1-S2.2\n@4ms deliver S1-S2.1\n@5ms deliver S1-S2.2';
    expect(run(`${HELD.replace('loss=100%', 'fifo=true')}\n${moves}`).arrivals).toEqual(['4 S1-S2.1/1', '5 S1-S2.2/1']);
  });

  it('has a reliable link send again what was lost', () => {
    const text = `${HELD.replace('loss=100%', 'transport=reliable')}\n@2ms lose S1-S2.1\n@3ms deliver S1-S2.1`;
    expect(run(text).arrivals).toEqual(['3 S1-S2.1/2']);
  });

  it('does not blame the algorithm for a missed deadline', () => {
    const { verdicts } = run('raft processes=3 clients=0\n@0s hold');
    expect(verdicts.filter(({ holds }) => holds === false)).toEqual([]);
    expect(verdicts.find(({ claim }) => claim === 'leader-elected')?.message).toContain('were held');
  });

  it('has no target, and no place where delays are bounded', () => {
    const errorOf = (text: string) => JSON.stringify(parseText(text, catalog));
    expect(errorOf(`${RAFT}\n@0s hold S1`)).toContain('it has no target');
    expect(errorOf(`${RAFT}\nmodel timing=synchronous\n@0s hold`)).toContain('excludes hold');
  });
});

describe('playing', () => {
  const BUSY =
    'raft processes=3 duration=1s\n@0s..900ms every=100ms C1 write x\n@50ms..500ms cut S1-S2\n@600ms crash S3';

  it('keeps all that was to come behind the hold', () => {
    expect(textOf(new Player(BUSY, 120_000).play(timeout('S1')))).toEqual([
      '@0s..100ms every=100ms C1 write x',
      '@202ms..902ms every=100ms C1 write x',
      '@50ms..502ms cut S1-S2',
      '@602ms crash S3',
      '@120ms..122ms hold',
      '@121ms trigger S1 timer=electionTimeout',
    ]);
  });

  it('can begin at the end of a run, which then goes on afterwards', () => {
    const player = new Player(RAFT, 1_000_000).play({ kind: 'crash', process: 'S1' });
    expect(player.world.processes[0].status).toBe('crashed');
    expect(player.run.scenario.duration).toBe(4_002_000);
  });

  it('starts the next operation of a client, and offers it again when it is taken back', () => {
    const player = new Player('raft processes=3\n@1s C1 write x=a\n@2s C1 read x');
    const start = player.at;
    const asked = () => player.run.scenario.workload.filter(({ when }) => 'at' in when && when.at <= player.at);
    player.play({ kind: 'ask', process: 'C1' });
    expect(asked()).toMatchObject([{ op: 'write' }]);
    player.at = start;
    player.play(timeout('S1'));
    expect(asked()).toEqual([]);
    player.play({ kind: 'ask', process: 'C1' }, { kind: 'ask', process: 'C1' });
    expect(asked()).toMatchObject([{ op: 'write' }, { op: 'read' }]);
    expect(player.moves.filter(({ kind }) => kind === 'ask')).toEqual([]);
  });

  it('gets two leaders in one term out of a Raft that forgets its vote', () => {
    const player = new Player(`${RAFT}\nbreak forget-vote`).play(
      ...[timeout('S1'), deliver('S1-S3.1'), deliver('S3-S1.1'), timeout('S2')],
      ...[{ kind: 'crash', process: 'S3' } as const, { kind: 'restart', process: 'S3' } as const],
      ...[deliver('S2-S3.1'), deliver('S3-S2.1')],
    );
    const { verdicts } = run(printText(player.run.scenario, player.run.protocol));
    expect(verdicts.find(({ claim }) => claim === 'election-safety')).toMatchObject({ holds: false, at: player.at });
  });

  it('lets time go on to the end of a timer where clocks matter', () => {
    const player = new Player('lease', 200_000);
    const timer = player.moves.find((move) => move.kind === 'trigger');
    const { dueAt } = player.world.processes.find(({ id }) => id === timer.process).timers[0];
    expect(dueAt).toBeGreaterThan(player.at + STEP);
    expect(player.play(timer).at).toBe(dueAt);
  });

  it('tells of each move, also of one that is routine in a run', () => {
    const player = new Player(RAFT).play(timeout('S1'), deliver('S1-S2.1'));
    expect(momentAt(player.run, player.at)?.text).toBe('S2 receives “vote?” from S1. S2 votes for S1 in term 1.');
  });

  it('offers a timer of code that is not set only where the scenario triggers it', async () => {
    const text = `custom processes=2\n@1s trigger S2 timer=go\n---\nexport default { timers: { go() {}, other() {} } }`;
    await loadFor(text);
    const triggers = new Player(text).moves.filter(({ kind }) => kind === 'trigger');
    expect(triggers).toEqual([{ kind: 'trigger', process: 'S2', timer: 'go' }]);
  });

  it('keeps the moves that were tried as branches', () => {
    const player = new Player(RAFT).play(timeout('S1'));
    const fork = player.at;
    const first = player.play(deliver('S1-S2.1'), deliver('S2-S1.1')).run.scenario;
    player.at = fork;
    const second = player.play(deliver('S1-S3.1')).run.scenario;
    const lines = withLine(withLine([], first), second);
    const branches = (scenario) => branchesOf(scenario, holdAt(scenario, fork), lines);
    expect(branches(second)).toMatchObject([{ after: 1, move: { fault: { message: 'S1-S2.1' } }, scenario: first }]);
    expect(branches(first)).toMatchObject([{ after: 1, move: { fault: { message: 'S1-S3.1' } }, scenario: second }]);
  });
});
