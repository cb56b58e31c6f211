import { describe, expect, it } from 'vitest';
import { advance, rewind } from '../../../src/core/sim/engine/simulation.ts';
import { xOf } from '../../../src/draw/timeline/axes/scale.ts';
import { chooseAxis } from '../../../src/draw/timeline/excerpt/choose-axis.ts';
import { excerptOn } from '../../../src/draw/timeline/excerpt/excerpt.ts';
import { Exchanges } from '../../../src/draw/timeline/excerpt/exchanges.ts';
import { foldWords } from '../../../src/draw/timeline/excerpt/folds.ts';
import { readStory } from '../../../src/draw/timeline/excerpt/story.ts';
import { stretchesIn } from '../../../src/draw/timeline/lanes/epochs.ts';
import { galleryRun, runText } from '../../support/gallery-run.ts';
import { timelineOf } from '../../support/timeline.ts';

const drawn = (name, options) => timelineOf(galleryRun(name), options);
const bandOf = (name) => {
  const { laneArea } = drawn(name);
  return stretchesIn(laneArea, { from: 0, to: laneArea.reached }).map(({ wordings }) => wordings[0]);
};

describe('the axis', () => {
  it.each([1120, 380])('has an election of 15 ms in view, and gives it a tenth of %i px', (width) => {
    const { scale, spotlight } = drawn('raft/leader-crashes', { width }).laneArea;
    expect(scale.window.from).toBeLessThan(spotlight.span.from);
    expect(scale.window.to).toBeGreaterThan(spotlight.span.to);
    expect(xOf(scale, spotlight.span.to) - xOf(scale, spotlight.span.from)).toBeGreaterThan(width / 10);
  });

  it('folds routine, says what the fold holds, and opens it to every message', () => {
    const { trace, excerpt } = drawn('raft/leader-crashes').laneArea;
    const fold = excerpt.folds.find(({ to }) => to === 3_000_000);
    expect(foldWords(trace, fold)).toEqual(['177 ms', '24 repeats']);
    expect(drawn('raft/leader-crashes', { window: fold }).laneArea.excerpt).toBeUndefined();
  });

  it('maps a run in which nothing happens', () => {
    const { scale } = timelineOf(runText('lamport duration=1s\nset chatter=false')).laneArea;
    expect(xOf(scale, 500_000)).toBeCloseTo(scale.width / 2);
  });

  it('stands still through an edit, and draws only messages of the edited run', () => {
    const run = galleryRun('raft/leader-crashes');
    const { story, at, spotlight } = timelineOf(run).input;
    const axis = chooseAxis([story], { room: 70, clock: undefined, at, spotlight });
    const scenario = { ...run.scenario, faults: [{ ...run.scenario.faults[0], at: 2_000_000 }] };
    const edited = advance(rewind(run, scenario)[0], scenario.duration, Infinity);
    const kept = excerptOn(axis, readStory(edited, { ...story.span, moments: [] }, story));
    expect(kept.spacing).toBe(axis.spacing);
    expect(kept.flights.length).toBeGreaterThan(3);
    for (const { send, end } of kept.flights) expect(edited.trace.cause(end)).toBe(send);
  });
});

describe('the exchanges', () => {
  it.each([
    'raft duration=8s\n@100ms..8s every=70ms C1 write x\n@3s..4s pause S2\n@5s..5.5s isolate S3',
    'raft duration=8s\nnetwork loss=10%\n@100ms..8s every=30ms C1 write x\n@1s..7s pause S1\n@5s..5.5s crash S3',
  ])('are the same after edits as when they are read from the start: %j', (text) => {
    let run = runText(text);
    const exchanges = new Exchanges().grownTo(run);
    const [first] = exchanges.all;
    const read = (one) => [one.all, Array.from({ length: run.trace.length }, (_, id) => one.of(run.trace, id)?.from)];
    for (const at of [6_000_000, 4_200_000, 5_300_000, 3_500_000]) {
      const scenario = { ...run.scenario, faults: run.scenario.faults.with(1, { kind: 'crash', process: 'S3', at }) };
      run = advance(rewind(run, scenario)[0], at + 1_000_000, Infinity);
      expect(exchanges.grownTo(run).all[0]).toBe(first);
      expect(JSON.stringify(read(exchanges))).toBe(JSON.stringify(read(new Exchanges().grownTo(run))));
    }
  });
});

describe('the band', () => {
  it('has elections, leaders and the gaps between them', () => {
    expect(bandOf('raft/leader-crashes')).toEqual([
      'no leader',
      'term 1: election',
      'term 1: S4 is leader',
      'no leader',
      'term 2: election',
      'term 2: S3 is leader',
    ]);
  });

  it('shows two leaders, two holders and two chains at once', () => {
    expect(bandOf('raft/leader-paused')).toContain('S3 (term 2) & S4 (term 1) each act as leader');
    expect(bandOf('fencing/figure-8-5')).toContain('Client 1 (token 33) & Client 2 (token 34) each act as holder');
    expect(bandOf('chain/two-configurations')).toContain('epoch 2: Server 1 → Server 2 vs Server 3');
  });

  it('has the chain of each epoch', () => {
    expect(bandOf('chain/middle-fails')).toEqual([
      'epoch 1: Server 1 → Server 2 → Server 3',
      'epoch 2: Server 1 → Server 3',
    ]);
  });

  it('compares two vectors counter by counter', () => {
    expect(drawn('vector/six-processes').words).toEqual(expect.arrayContaining(['A: 23 < 25', 'C: 16 > 11']));
  });
});

describe('the lanes', () => {
  it('have the values that the sentence names', () => {
    expect(drawn('raft/leader-crashes').words).toContain('3 of 5');
    expect(drawn('raft/stale-leader-reads').words).toEqual(expect.arrayContaining(['x=10', 'x=14', 'x=14 ok']));
  });

  it('put the sides of a partition together, and count its losses so far', () => {
    const {
      laneArea: { rows, trace, now },
      words,
    } = drawn('raft/stale-leader-reads');
    expect(rows.ordered.map(({ lane }) => trace.lanes[lane]).join(' ')).toBe('S1 S2 S3 C1 S4 S5 C2');
    const lost = trace.landmarks().filter((id) => trace.kind(id) === 'lost' && trace.at(id) <= now);
    expect(words).toContain(`partition: ${lost.length} messages lost`);
  });

  it('say nothing of what is behind the veil', () => {
    expect(drawn('raft/leader-crashes', { at: 3_000_000, until: 3_000_000 }).words.join()).not.toMatch(/term 2|S3/);
  });

  it('show what a skewed clock reads', () => {
    const run = runText('raft seed=42 clients=0 duration=1s\n@10ms skew S4 by=2s');
    expect(timelineOf(run).words).toContain('clock: 2.168 s');
  });
});

it('draws a held-up message at a question, without saying when it arrives', () => {
  const { words, laneArea } = drawn('timeouts/slow', { at: 1_350_000, until: 1_350_000 });
  expect(laneArea.excerpt.flights.some(({ end }) => laneArea.trace.at(end) > 1_350_000)).toBe(true);
  expect(words.join()).not.toContain('500 ms');
});

it('has the last heartbeats of a run that has nothing else', () => {
  expect(drawn('ping-heartbeat/heartbeats').laneArea.excerpt.flights.length).toBeGreaterThan(1);
});

it('keeps overlapping operations as low as single ones', () => {
  const { layers, laneArea } = drawn('rpc/asynchronous', { standsAlone: true });
  const heights = layers.lines.filter(({ kind, fill }) => kind === 'rect' && fill).map(({ box }) => box.height);
  expect(heights.length).toBeGreaterThan(1);
  expect(Math.max(...heights)).toBeLessThan(2 * laneArea.rows.wordSize);
});

it('writes the title of an earlier moment once', () => {
  expect(drawn('two-phase-commit/all-vote-yes').words.filter((one) => one === 'Call for votes')).toHaveLength(1);
});
