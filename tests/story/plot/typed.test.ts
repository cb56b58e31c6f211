/** Measures and `vary` lines as people type them. */

import { describe, expect, it } from 'vitest';
import { printText } from '../../../src/core/scenario/text/print.ts';
import { drawPlot } from '../../../src/draw/plot/draw-plot.ts';
import { sweep } from '../../../src/node/api/index.ts';
import { openScenario } from '../../../src/node/api/open-scenario.ts';
import { rowsOf } from '../../../src/story/plot/rows.ts';
import { tellPlot } from '../../../src/story/plot/tell-plot.ts';
import { estimatesOf, plotOf } from '../../support/plot.ts';

const RAFT = 'raft duration=1s\n@300ms C1 write x=1\n@500ms crash leader\n';
const CHAT = `broadcast processes=A,B,C duration=1s
network delay=0..100ms
set relay=false chatter=0
@10ms trigger A timer=broadcast:m1
when "step deliver on B" trigger B timer=broadcast:m2
vary order best-effort reliable fifo causal total`;

async function valuesOf(measure, text = RAFT) {
  const plot = await plotOf(text, { measure, seeds: 3 });
  expect(plot.metrics[0].warning).toBeUndefined();
  return rowsOf(plot).map(({ value }) => value);
}

describe('a measure', () => {
  it.each([
    ['count crash leader', '1'],
    ['count crash follower', '0'],
    ['count send AppendEntries from leader', 'count send AppendEntries'],
    ['count receive AppendEntries from Leader', 'count receive AppendEntries'],
    ['count lost to down', 'count lost'],
    ['count step role role=Leader', 'count step role role=leader'],
    ['count step role role == leader', 'count step role role=leader'],
    ['count timer electiontimeout', 'count timer electionTimeout'],
    ['count send AppendEntries entries.length>=0', 'count send AppendEntries'],
    ['Count(Send from s1, S2 in 0-0,4 sec).', 'count send from S1,S2 in 0s..400ms'],
    ['New Leader>170 ms', 'new-leader > 170ms'],
    ['new-leader / 1ms', 'new-leader'],
    ['write-done > 50% and messages > 10', 'write-done > 0.5'],
    ['not broken', 'all claims hold'],
    ['broken or count crash>0', 'crash'],
  ])('%s is %s', async (loose, exact) => expect(await valuesOf(loose)).toEqual(await valuesOf(exact)));

  it.each([
    ['count send on S9', '"S9" is not a process'],
    ['count step role trem=2', 'did you mean "term"'],
    ['count step role role=leder', 'did you mean "leader"'],
    ['count lost dropd', 'did you mean "dropped"'],
    ['count send after first step comit', 'did you mean "commit"'],
    ['count respond status=OK', 'did you mean "ok"'],
    ['500 < new-leader', '500 needs a unit'],
    ['new-leader > 500 and messages > 0', '500 needs a unit'],
    ['count respond latency>20', '20 needs a unit'],
    ['messages > 5ms', 'messages is a plain number'],
    ['write-done > 50', 'write 50%'],
    ['count send RequestVote>3', 'put blanks'],
    ['count timer from S1', 'only a message has "from"'],
    ['count send after 5s', 'the run ends at 1s'],
    ['sum role of step role', 'needs numbers'],
    ['rule nonsense changed', 'not a rule'],
  ])('%s runs, with a warning in place of its sentence', async (measure, warning) => {
    const warnings = [];
    const { text } = await sweep(RAFT, { measure, seeds: [1, 1], onWarning: ({ message }) => warnings.push(message) });
    expect(warnings).toEqual([expect.stringContaining(warning)]);
    expect(text).toContain(warning);
    expect(text).not.toMatch(/of 1 runs/);
  });

  it.each([
    ['count RequestVote', '"count send RequestVote"'],
    ['average write latency', 'Related: "write-mean"'],
    ['write-p50', 'Related: "write-median"'],
    ['max term', '"largest term of step role"'],
    ['not linearizable', '"claim linearizable broken"'],
    ['count distinct term of step role', 'count different FIELD'],
    ['count dropped Reply', 'A loss has no type'],
    ['success rate', '"write-done"'],
    ['messages per write', 'cannot be divided'],
  ])('%s is refused with %s', (measure, hint) => expect(plotOf(RAFT, { measure })).rejects.toThrow(hint));

  it('with a warning marks its rows', async () => {
    const plot = await plotOf(RAFT, { measure: '500 < new-leader', seeds: 2 });
    expect(JSON.stringify(drawPlot(plot, { width: 690, height: 400 }).layers)).toContain('see warning');
  });

  it('may name a process that only some rows have', async () => {
    expect((await valuesOf('count send on S7', `${RAFT}vary processes 5 7`)).map(Boolean)).toEqual([
      false,
      false,
      false,
      true,
      true,
      true,
    ]);
  });

  it('loses its warning about a rare word once a run shows it', async () => {
    const plot = await plotOf(RAFT, { measure: 'count respond key=y', seeds: 2 });
    const dots = [[0, 1].map((seed) => ({ seed, values: [seed], isMoot: false }))];
    expect(tellPlot(plot)).toContain('not a known value');
    expect(tellPlot({ ...plot, dots })).toContain('the mean is 0.5');
  });

  it('counts a relayed message for the process that sent it', async () => {
    const text = CHAT.replace('relay=false', 'relay=true');
    expect(await valuesOf('count send from C', text)).toEqual(await valuesOf('count send on C', text));
  });

  it('has no gap between fewer than two events', async () => {
    expect(await valuesOf('longest gap between crash')).toEqual([null, null, null]);
  });
});

describe('a claim that is not promised', () => {
  it.each(['claim causal-order broken', 'not claim causal-order holds', 'claim causal-order broken or crash'])(
    'does not count as kept in %s',
    async (measure) => {
      const plot = await plotOf(CHAT, { measure, seeds: 8 });
      expect(estimatesOf(plot).map((one) => one?.value)).toEqual([undefined, undefined, undefined, 0, undefined]);
      expect(tellPlot(plot)).toContain(
        '(0 of 8) of the runs with order = causal. In 32 of 40 runs the claim is not promised',
      );
    },
  );

  it('is mentioned where all claims are asked about', async () => {
    expect(tellPlot(await plotOf(CHAT, { measure: 'broken', seeds: 20 }))).toContain('a claim has no verdict');
  });
});

it('tells a difference between five rows whose bands lie apart', async () => {
  const plot = await plotOf(CHAT, { measure: 'text of first step deliver on C = m2' });
  expect(tellPlot(plot)).toMatch(/20 % \(8 of 40\).* and 0 % \(0 of 40\) with causal/);
});

describe('a vary line', () => {
  it.each([
    ['loss 0% 10% # two cases', '0 %|10 %'],
    ['loss “0%” “10%” // two', '0 %|10 %'],
    ['loss 0 % 10 %', '0 %|10 %'],
    ['heartbeat 15 ms 1,5 ms', '15 ms|1.5 ms'],
    ['processes 3,5,7', '3|5|7'],
    ['processes [3, 5]', '3|5'],
    ['transport Reliable, datagram', 'reliable|datagram'],
    ['protocol “raft processes=3”', 'Raft processes=3'],
    ['fault2.ppm 1 -1', '1|-1'],
  ])('%s has the rows %s', async (line, labels) => {
    const { variants } = await plotOf(`${RAFT}@0s drift S1 ppm=5\nvary ${line}`, { seeds: 1 });
    expect(variants.map((one) => one.labels).join('|')).toBe(labels);
  });

  it.each([
    ['loss 0 1', 'loss=1 means 100%'],
    ['delay 10.000ms', 'is a decimal point'],
    ['heartbeat 50,75ms', 'one value, 50.75 ms'],
    ['queue 1 1000', 'service'],
  ])('%s is warned of', async (line, warning) => {
    expect(
      (await plotOf(`${RAFT}vary ${line}`, { seeds: 1 })).variants.flatMap((one) => one.warnings).join(),
    ).toContain(warning);
  });

  it.each([
    ['processes 3..7', 'takes no range'],
    ['delay 1,5ms', '"1,5ms" has a comma'],
    ['crash.length 1s', 'Related: "fault1.length"'],
  ])('%s is refused', (line, message) => expect(plotOf(`${RAFT}vary ${line}`)).rejects.toThrow(message));

  it('keeps stored values that look like loose typing', async () => {
    const plot = { vary: { a: ['150', 'ms'], b: ['//', '#', '“x”', 'a,', "'5'", '#/raft/start-up', ''] } };
    const { scenario, protocol } = await openScenario(JSON.stringify({ version: 1, protocol: 'raft', plot }));
    expect((await openScenario(printText(scenario, protocol))).scenario.plot).toEqual(plot);
  });
});
