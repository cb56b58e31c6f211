import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { advance, begin, runToEnd } from '../../../src/core/sim/engine/simulation.ts';
import { focusOf } from '../../../src/story/moments/focus.ts';
import { adjacentMoment, keyMoment, moments } from '../../../src/story/moments/moments.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { galleryRun, runText } from '../../support/gallery-run.ts';
import { steps } from '../../support/run-queries.ts';

const retold = ({ scenario, protocol }, more) => runToEnd({ ...scenario }, { ...protocol, ...more });

describe('the moments of a run', () => {
  it.each([900, 1300])('follow a fault to %i ms', (ms) => {
    expect(moments(runText(`raft duration=3s\n@${ms}ms crash S4`)).map(({ at }) => at)).toContain(ms * 1000);
  });

  it('tell a repetition once, and again after a fault', () => {
    const tell = ({ event: { kind, process, at } }) =>
      kind === 'receive' ? { text: `It arrives at ${at}.`, title: process } : undefined;
    const run = retold(runText('raft processes=3 duration=2s\n@1s skew S1 by=5ms'), { tell });
    expect(moments(run).filter(({ title }) => title === 'S2')).toHaveLength(2);
  });

  it('do not depend on how the run was sliced', () => {
    const whole = galleryRun('dns/walk');
    let run = begin({ ...whole.scenario }, whole.protocol);
    for (; run.status === 'running'; run = advance(run, run.scenario.duration, 1))
      expect(moments(run).filter(({ event }) => event === undefined)).toEqual([]);
    expect(JSON.stringify(moments(run))).toBe(JSON.stringify(moments(whole)));
  });

  it('are those around the playhead in a long run, and Next reaches them all', () => {
    const run = runText('raft duration=200s\n@190s crash S4');
    expect(moments(run).map(({ at }) => at)).not.toContain(190_000_000);
    expect(moments(run, 190_000_000).map(({ at }) => at)).toContain(190_000_000);
    const last = moments(run).at(-1);
    const next = atOnce(adjacentMoment(run, last.at, 1));
    expect(next.at).toBe(190_000_000);
    expect(atOnce(adjacentMoment(run, next.at, -1))).toBe(last);
  });

  it('have the broken claim as their key', () => {
    const run = galleryRun('mutex/no-tie-break');
    const { at } = run.verdicts.find(({ holds }) => holds === false);
    expect(atOnce(keyMoment(run))).toMatchObject({ at, result: 'broken' });
  });
});

describe('the outcome', () => {
  it.each([
    ['mutex/central', 'fine', 'fine'],
    ['mutex/central', 'allowed', 'allowed'],
    ['mutex/no-tie-break', 'fine', 'broken'],
    ['mutex/no-tie-break', 'allowed', 'broken'],
  ])('of %s, told as %s, is %s', (path, result, shown) => {
    expect(outcomeOf(retold(galleryRun(path), { outcome: () => ({ text: 'So.', result }) })).result).toBe(shown);
  });
});

describe('the focus', () => {
  const run = galleryRun('raft/leader-crashes');
  const becomes = (role, from = 0) => steps(run, 'role', from).find(({ detail }) => detail.role === role);
  const at = ({ id, at, process }, focus) => focusOf(run, { event: id, at, process, focus });
  const arrows = ({ messages }) =>
    messages.map(({ step = '-', weight, from, to }) => `${step} ${weight} ${from}>${to}`);

  it('is the chain of causes, with the rest of a broadcast as siblings', () => {
    expect(arrows(at(becomes('leader')))).toEqual([
      ...['1 chain S4>S1', '2 key S1>S4'],
      ...['- sibling S4>S2', '- sibling S4>S3', '- sibling S4>S5'],
    ]);
  });

  it('has every vote of a quorum under one number', () => {
    const { messages } = at(becomes('leader'), { counted: { type: 'RequestVoteReply' } });
    expect(arrows({ messages }).slice(0, 4)).toEqual(['1 chain S4>S1', '1 chain S4>S5', '2 key S5>S4', '2 key S1>S4']);
  });

  it('has the silence of a crashed sender', () => {
    const missing = { type: 'AppendEntries', from: 'S4', words: 'no heartbeat' };
    expect(at(becomes('candidate', 3_000_000), { missing }).silences).toEqual([
      { from: 'S4', to: 'S3', words: 'no heartbeat' },
    ]);
  });
});
