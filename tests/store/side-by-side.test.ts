import { describe, expect, it } from 'vitest';
import { parseText } from '../../src/core/scenario/text/text.ts';
import { advance, begin, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { traceHash } from '../../src/core/sim/trace-json.ts';
import { catalog } from '../../src/protocols/catalog.ts';
import {
  createSideBySide,
  durationOf,
  play,
  replaceSide,
  type SideBySideStore,
  seek,
  sideBySidePlayer,
  stopComputing,
} from '../../src/store/side-by-side.ts';
import { runText } from '../support/gallery-run.ts';

const RAFT = 'raft processes=3 seed=4 duration=2s\n@500ms..1.8s every=100ms C1 write x';
const CHAIN = 'chain seed=4 duration=3s\n@500ms..1.8s every=100ms C1 write x';

function subject(text: string) {
  const scenario = parseText(text, catalog);
  const found = scenario.ok ? catalog(scenario.value.protocol) : undefined;
  if (!scenario.ok || found === undefined) throw new Error(text);
  return { scenario: scenario.value, protocol: found };
}

function whole(store: SideBySideStore): SideBySideStore {
  const player = sideBySidePlayer(store);
  while (player.needsComputing()) player.compute(1);
  return store;
}

describe('two runs under one playhead', () => {
  it('can be stopped, and are then computed only as far as the playhead asks', () => {
    const store = createSideBySide(subject(RAFT), subject(CHAIN), 1_000_000);
    const player = sideBySidePlayer(store);
    stopComputing(store);
    expect([store.getState().cursor, player.needsComputing()]).toEqual([0, false]);
    seek(store, 500_000);
    while (player.needsComputing()) player.compute(0);
    for (const run of [store.getState().left, store.getState().right]) {
      expect(run.status).toBe('running');
      expect(run.reached).toBeGreaterThanOrEqual(500_000);
    }
  });

  it('are each the run of their scenario', () => {
    const { left, right } = whole(createSideBySide(subject(RAFT), subject(CHAIN), 0)).getState();
    expect(traceHash(left.trace)).toBe(traceHash(runText(RAFT).trace));
    expect(traceHash(right.trace)).toBe(traceHash(runText(CHAIN).trace));
  });

  it('go on from a run that is begun, also from the same one, and leave it as it was', () => {
    const { scenario, protocol } = subject(RAFT);
    const simulation = advance(begin(scenario, protocol), 900_000);
    const store = createSideBySide({ scenario, protocol, simulation }, { scenario, protocol, simulation }, 0);
    expect(store.getState().left.reached).toBe(900_000);
    const { left, right } = whole(store).getState();
    const alone = runText(RAFT);
    for (const run of [left, right, advance(simulation, scenario.duration)]) {
      expect(traceHash(run.trace)).toBe(traceHash(alone.trace));
      expect(run.verdicts).toEqual(alone.verdicts);
      for (const at of [1_500_000, 1_203_000]) expect(worldAt(run, at).flights).toEqual(worldAt(alone, at).flights);
    }
  });

  it('play on while the longer one lasts, and stop there', () => {
    const store = whole(createSideBySide(subject(RAFT), subject(CHAIN), 0));
    store.setState({ speed: 1 });
    play(store, true);
    for (let frame = 0; frame < 25; frame += 1) sideBySidePlayer(store).move(100);
    expect(store.getState()).toMatchObject({ playing: true, cursor: 2_500_000 });
    for (let frame = 0; frame < 10; frame += 1) sideBySidePlayer(store).move(100);
    expect(store.getState()).toMatchObject({ playing: false, cursor: 3_000_000 });
    play(store, true);
    expect(store.getState().cursor).toBe(0);
  });

  it('do not play further than both are known', () => {
    const store = createSideBySide(subject(RAFT), subject(CHAIN), 0);
    store.setState({ speed: 1 });
    sideBySidePlayer(store).compute(1);
    sideBySidePlayer(store).compute(1);
    play(store, true);
    for (let frame = 0; frame < 40; frame += 1) sideBySidePlayer(store).move(100);
    const { cursor, left, right } = store.getState();
    expect(cursor).toBeLessThanOrEqual(Math.min(left.reached, right.reached));
  });

  it('keep the playhead in view and within the longer run', () => {
    const store = whole(createSideBySide(subject(RAFT), subject(CHAIN), 9_000_000));
    const inView = () => {
      const { cursor, window } = store.getState();
      return (
        cursor >= window.from && cursor <= window.to && window.from >= 0 && window.to <= durationOf(store.getState())
      );
    };
    expect(store.getState().cursor).toBe(3_000_000);
    expect(inView()).toBe(true);
    seek(store, -5);
    expect(store.getState().cursor).toBe(0);
    expect(inView()).toBe(true);
    replaceSide(store, 'right', subject(RAFT.replace('2s', '900ms')));
    replaceSide(store, 'left', subject(RAFT.replace('2s', '900ms')));
    expect(durationOf(store.getState())).toBe(900_000);
    expect(inView()).toBe(true);
  });
});
