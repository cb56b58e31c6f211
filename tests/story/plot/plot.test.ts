import { describe, expect, it } from 'vitest';
import { TEMPLATES } from '../../../src/app/document/catalog/templates/templates.ts';
import { printValues, readValues } from '../../../src/app/player/plot/menus.ts';
import { encodeLink } from '../../../src/core/scenario/link/link.ts';
import { printText } from '../../../src/core/scenario/text/print.ts';
import { openScenario } from '../../../src/node/api/open-scenario.ts';
import { tellPremise } from '../../../src/story/plot/premise.ts';
import { plotCsv, rowsOf } from '../../../src/story/plot/rows.ts';
import { tellPlot } from '../../../src/story/plot/tell-plot.ts';
import { withSeed } from '../../../src/story/plot/variants.ts';
import { plotOf } from '../../support/plot.ts';

const RAFT = 'raft duration=2s\n@500ms..1.5s every=500ms C1 write x\n@1s..1.8s crash leader\n';
const valuesOf = async (measure, text = RAFT) =>
  rowsOf(await plotOf(text, { measure, seeds: 6 })).map(({ value }) => value);

describe('the lines of a plot', () => {
  it('survive text and link', async () => {
    const text = `${RAFT}plot measure="new-leader > 1s" beside=messages seeds=9\nvary loss "0%" "5%"\nvary rule.one-vote "1 = 1" false`;
    const { scenario, protocol } = await openScenario(text);
    expect(printText(scenario, protocol)).toBe(text);
    expect((await openScenario(encodeLink(scenario, protocol))).scenario.plot).toEqual(scenario.plot);
  });

  it.each(['vary loss 0% 5%', 'Vary loss: 0%, 5%', 'vary Loss = 0 0.05'])('may be typed as %s', async (line) => {
    expect((await plotOf(RAFT + line, { seeds: 1 })).variants.map(({ labels }) => labels)).toEqual([['0 %'], ['5 %']]);
  });

  it.each([
    ['heartbeat 20ms', 'set heartbeat=20ms'],
    ['S2.electionTimeout 100-120ms', 'set S2 electionTimeout=100..120ms'],
    ['processes 3', 'processes=3'],
    ['clients 2', 'every=500ms C2 write x'],
    ['every 100ms', 'every=100ms C1'],
    ['fault1.length 300ms', '@1s..1.3s crash leader'],
    ['fault1.at 700ms', '@700ms..1.5s crash leader'],
    ['fault1.process follower', 'crash follower'],
    ['rule.one-vote true', 'rule one-vote "true"'],
    ['protocol "raft processes=3 heartbeat=9ms"', 'set heartbeat=9ms'],
    ['scenario raft/start-up', 'title "'],
  ])('vary %s', async (setting, line) => {
    const [{ scenario, protocol }] = (await plotOf(`${RAFT}vary ${setting}`, { seeds: 1 })).variants;
    expect(printText(scenario, protocol)).toContain(line);
  });

  it.each([
    ['vary heartbet 1ms', /did you mean "heartbeat"/],
    ['vary heartbeat 5', /needs a unit/],
    ['vary loss 5% 120%', /loss=120%/],
    ['vary loss 5%\nvary network.loss 6%', /varied twice/],
    ['vary processes 99', /processes=99/],
    ['vary scenario raft/nothing', /run of the gallery/],
    ['plot measure=new-leder', /did you mean "new-leader"/],
    ['plot measure="new-leader > 200"', /needs a unit/],
    ['plot measure="count send RequestVot"', /did you mean "RequestVote"/],
    ['plot measure="claim nonsense broken"', /not a claim/],
    ['plot measure="process of first crash"', /not a number/],
  ])('refuse %s', (line, message) => expect(plotOf(RAFT + line)).rejects.toThrow(message));
});

describe('a measure', () => {
  it('is the same by its name, by a query, and in a run that does not stop early', async () => {
    const named = await valuesOf('new-leader');
    const query = '(at of first step role role=leader after 1s) - 1s';
    expect(named.every((ms) => ms > 100 && ms < 1000)).toBe(true);
    expect(await valuesOf(query)).toEqual(named);
    expect(await valuesOf(`${query} + 0 * messages`)).toEqual(named);
    expect(await valuesOf('new-leader>170 ms')).toEqual(named.map((ms) => ms > 170));
    expect(await valuesOf('new-leader < 170ms')).toEqual(named.map((ms) => ms < 170));
    expect((await plotOf(RAFT, { measure: 'new-leader < 170ms', seeds: 1 })).metrics[0].settles).toBe(true);
  });

  it('decides a condition on an unfinished wait only if more time could not change it', async () => {
    const text = 'raft processes=2 duration=2s\n@1s crash leader';
    expect(new Set(await valuesOf('new-leader', text))).toEqual(new Set([null]));
    expect(new Set(await valuesOf('new-leader > 500ms', text))).toEqual(new Set([true]));
    expect(new Set(await valuesOf('new-leader > 5s', text))).toEqual(new Set([null]));
  });

  it('works on own code', async () => {
    const { text } = Object.values(TEMPLATES)[0];
    const plot = await plotOf(text, { measure: 'count receive', seeds: 6, vary: { loss: ['0%', '100%'] } });
    expect(tellPlot(plot)).toMatch(/the mean is [1-9].* and 0 with 100 %/);
  });
});

it('marks a run whose fault is moot in its data', async () => {
  const plot = await plotOf('raft duration=1s\n@1ms crash leader\nplot measure=new-leader seeds=1\nvary loss 0%');
  expect(plotCsv(plot)).toBe('loss,seed,new-leader (ms),moot\r\n0%,1,,true\r\n');
});

it.each([
  ['1 2 3', ['1', '2', '3']],
  ['10 ms 20 ms', ['10 ms', '20 ms']],
  ['150-155ms 150-300ms', ['150-155ms', '150-300ms']],
  ['150 to 300 ms; 1..2s,', ['150 to 300 ms', '1..2s']],
  ['a > 1, "max(a, b)"', ['a > 1', 'max(a, b)']],
  ['this, #v1/raft;@1s+partition+S1,S2/S3', ['this', '#v1/raft;@1s+partition+S1,S2/S3']],
])('reads the values %s', (text, values) => {
  expect(readValues(text)).toEqual(values);
  expect(readValues(printValues(values))).toEqual(values);
});

it('compares two rows of one colour, if the colours do not clearly differ', async () => {
  const plot = await plotOf(RAFT, {
    measure: 'messages',
    seeds: 1,
    vary: { processes: ['3', '5'], loss: ['0%', '1%'] },
  });
  const dots = [10, 11, 50, 52].map((least) =>
    [0, 2, 4, 6, 8, 10].map((seed) => ({ seed, values: [least + seed], isMoot: false })),
  );
  expect(tellPlot({ ...plot, dots })).toMatch(/16 with .*, and 57 with [^,]*$/);
});

it('does not count a fault as moot that comes after the measure is known', async () => {
  const text = 'raft duration=1s\n@1ms trigger S1 timer=electionTimeout\n@40ms crash candidate';
  const isMoot = async (measure) => (await plotOf(text, { measure, seeds: 1 })).dots[0][0].isMoot;
  expect([await isMoot('first-leader'), await isMoot('messages')]).toEqual([false, true]);
});

it('draws the time of a fault from a range, and says only what all runs have in common', async () => {
  const text = 'two-phase-commit duration=1s\n@50ms C1 write x\nwhen "send Vote" crash T1 for=50ms\n@0s drift S1 ppm=5';
  const plot = await plotOf(text, { measure: 'at of first crash', seeds: 60, vary: { 'fault1.at': ['100-300 ms'] } });
  const times = rowsOf(plot).map(({ value }) => value);
  expect(new Set(times.map((ms) => Math.floor(ms / 50)))).toEqual(new Set([2, 3, 4, 5]));
  expect(withSeed(plot.variants[0], 1).faults[0].until / 1000).toBeCloseTo(times[0] + 50);
  expect(tellPremise(plot)).toMatch(
    /^In every run: duration=1s · delay=\S+ · @0s drift S1 ppm=5 · @50ms C1 write x\. /,
  );
});

it('does not take a rumor that is still spreading for a fast one', async () => {
  expect(await valuesOf('rounds', 'gossip processes=16 duration=250ms')).toEqual(Array(6).fill(null));
});

it('does not call a pause safe that outlasts the run', async () => {
  const plot = await plotOf('#/lease/pause-outlives-lease', {
    measure: 'broken',
    seeds: 8,
    vary: { 'fault1.length': ['1.9s', '7.6s'] },
  });
  expect(tellPlot(plot)).toContain('8 runs end before a fault does');
  expect(tellPlot(plot)).not.toContain('7.6 s');
});

it('has random arrivals from the first one on', async () => {
  const text = 'raft duration=1s\nmodel arrivals=random\n@0s..1s every=50ms C1 write x';
  expect(new Set(await valuesOf('at of first operation', text)).size).toBe(6);
});

it('says which kinds of process a varied number stands for', async () => {
  const plot = await plotOf('chain duration=100ms\nvary processes 4 6', { seeds: 1 });
  expect(tellPremise(plot)).toMatch(/6 processes are 3 × Controller \+ 3 × Server/);
});
