import { describe, expect, it } from 'vitest';
import { parseText } from '../../../src/core/scenario/text/text.ts';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { statechartOf } from '../../../src/core/sim/statechart/statechart.ts';
import { catalog } from '../../../src/protocols/catalog.ts';
import { raftProcess } from '../../../src/protocols/raft/algorithm/machine.ts';
import { configurationOf } from '../../../src/protocols/raft/algorithm/quorum.ts';
import { raft } from '../../../src/protocols/raft/index.ts';
import { runText, textOf } from '../../support/gallery-run.ts';
import { brokenClaims, matches, s, sends, steps, stepsBy } from '../../support/run-queries.ts';
import { became, galleryRun, stateAt } from './raft-run.ts';

const withLines = (path, ...lines) => runText([textOf(`raft/${path}`), ...lines].join('\n'));
const results = ({ trace }) => trace.operations.filter(({ args }) => args).map(({ result }) => result);
const slowestWrite = ({ trace }) =>
  Math.max(...trace.operations.filter(({ op }) => op === 'write').map((one) => one.return - one.invoke));
const configurations = (run, process) =>
  stepsBy(run, 'append', process).flatMap(({ detail }) => /^\{(.*)\}$/.exec(detail.value)?.[1] ?? []);

describe('PreVote', () => {
  it('keeps the term of a server that is cut off, and the leader when it is back', () => {
    const run = galleryRun('pre-vote');
    expect(became(run, 'leader')).toEqual(['S4 1']);
    expect(stateAt(run, 'S1', s(3.9)).term).toBe(1);
  });

  it('elects the best log even if another server has a higher term', () => {
    const run = runText('raft processes=2 duration=2s\nset preVote=true\ninitial S1 term=9 log=1\ninitial S2 log=1,2');
    expect(became(run, 'leader')).toEqual(['S2 10']);
  });
});

describe('CheckQuorum', () => {
  it('makes a leader step down within two election timeouts, in its own term', () => {
    const run = galleryRun('check-quorum');
    expect(became(run, 'follower', s(2.3), s(2.6))).toEqual(['S4 1']);
    expect(matches(run, 'leader-unseated')).toEqual([]);
  });

  it('lets servers that hear the leader ignore a candidate', () => {
    const run = withLines('one-way-link', 'set checkQuorum=true');
    expect(became(run, 'candidate', s(2), s(5)).length).toBeGreaterThan(5);
    expect(became(run, 'leader', 0, s(5))).toEqual(['S4 1']);
  });
});

describe('snapshots', () => {
  it('keep logs short and bring a follower up to date', () => {
    const run = galleryRun('snapshot');
    expect(steps(run, 'install').map(({ process, detail }) => [process, detail.index])).toEqual([['S3', 10]]);
    const { log, state } = stateAt(run, 'S3', s(5));
    expect([log.entries.length, state.values.get('x')]).toEqual([0, '15']);
  });

  it('are where a restarted server begins', () => {
    const run = withLines('snapshot', '@4s..4.2s crash S2');
    const { lastApplied, state } = stateAt(run, 'S2', s(4.2));
    expect([lastApplied, state.values.get('x')]).toEqual([15, '15']);
  });

  it('carry the configuration', () => {
    const run = withLines('joint-consensus', 'set snapshotEvery=1', '@2.5s C2 add server=S1', '@3s..3.1s crash S5');
    expect(stepsBy(run, 'install', 'S1').length).toBeGreaterThan(0);
    expect(configurationOf(stateAt(run, 'S5', s(3.1))).voters).toEqual(['S1', 'S3', 'S4', 'S5']);
  });
});

describe('membership', () => {
  it('gives a learner its vote only after it has caught up', () => {
    const run = galleryRun('add-server');
    const added = stepsBy(run, 'append', 'S1').find(({ detail }) => detail.value.startsWith('{'));
    expect(stepsBy(run, 'role', 'S4').map(({ detail }) => detail.role)).toEqual(['non-member', 'learner', 'follower']);
    expect(stateAt(run, 'S4', added.at).log.entries.length).toBe(added.detail.index - 1);
  });

  it('refuses a server that never answers, and a cluster of one', () => {
    const run = withLines('add-server', '@1s crash S4', '@3s C2 reconfigure servers=S1');
    expect([results(run), configurations(run, 'S1')]).toEqual([[false, false], []]);
  });

  it('replaces servers through a joint configuration, or one at a time', () => {
    expect(configurations(galleryRun('joint-consensus'), 'S3')).toEqual(['S1,S2,S3 + S3,S4,S5', 'S3,S4,S5']);
    const single = runText(textOf('raft/joint-consensus').replace(' membership=joint', ''));
    expect(configurations(single, 'S3')).toEqual(['S1,S2,S3,S4', 'S1,S2,S3,S4,S5', 'S2,S3,S4,S5', 'S3,S4,S5']);
  });

  it('lets the next leader finish a joint configuration', () => {
    const run = withLines('joint-consensus', 'set maxTries=1', '@1.04s crash S3');
    expect(configurations(run, 'S4')).toEqual(['S1,S2,S3 + S3,S4,S5', 'S3,S4,S5']);
  });

  it('does not count a leader that removes itself', () => {
    const run = withLines('remove-leader', '@1.4s crash S3', '@1.4s crash S5');
    expect([configurations(run, 'S4'), results(run)]).toEqual([['S1,S2,S3,S5'], [null]]);
  });

  it('is not disturbed by a removed server that never learned of it', () => {
    const run = runText('raft seed=42 duration=4s\n@1s..2s isolate S5\n@1.1s C1 remove server=S5');
    expect(became(run, 'candidate', s(2)).length).toBeGreaterThan(5);
    expect(became(run, 'leader')).toEqual(['S4 1']);
  });

  it('offers for each server what makes sense', () => {
    const world = worldAt(galleryRun('add-server'), s(1));
    const offers = ['S1', 'S2', 'S4'].map((server) => raft.adminOffers(server, world).map(({ op }) => op));
    expect(offers).toEqual([['remove'], ['transfer', 'remove'], ['add']]);
  });

  it.each([
    ['add node=S4', 'add needs exactly server=…, as in add server=S4'],
    ['add server=S4,S5', 'server must name one server'],
    ['reconfigure to=S1,S2', 'as in reconfigure servers=S2,S3,S4'],
    ['transfer to=C1', 'is no server of this run'],
  ])('says what is wrong with %s', (request, message) => {
    expect(parseText(`raft\n@1s C1 ${request}`, catalog).error[0].message).toContain(message);
  });
});

describe('leadership transfer', () => {
  it('keeps writes waiting for less than an election timeout', () => {
    const run = galleryRun('transfer');
    expect([became(run, 'leader'), results(run)]).toEqual([['S4 1', 'S2 2'], [true]]);
    expect(slowestWrite(run)).toBeLessThan(s(0.15));
  });

  it.each(['checkQuorum=true preVote=true', 'reads=lease'])('works with %s', (options) => {
    expect(became(withLines('transfer', `set ${options}`), 'leader')).toEqual(['S4 1', 'S2 2']);
  });

  it('is given up if the successor is down', () => {
    const run = withLines('transfer', '@1.4s crash S2');
    expect([became(run, 'leader'), results(run)]).toEqual([['S4 1'], [false]]);
    expect(slowestWrite(run)).toBeLessThan(s(0.4));
  });

  it('ends the lease, because TimeoutNow may arrive after the leader has given up', () => {
    const lines = ['set reads=lease', '@1s C2 transfer to=S2', '@1.6s C2 read x'];
    const head = 'raft clients=2 seed=42 duration=2s';
    const [{ message }] = sends(runText([head, ...lines].join('\n')), 'TimeoutNow');
    const run = runText([head, ...lines, `@1s drop ${message}`].join('\n'));
    const [served] = steps(run, 'serve');
    expect(run.trace.event(served.cause).type).toBe('AppendEntriesReply');
    expect(brokenClaims(run)).toEqual([]);
  });
});

it('draws figure 2 alone unless the run uses more', () => {
  const statesIn = (path) =>
    statechartOf(raftProcess, [], raft.extensionsIn(galleryRun(path).scenario)).states.map(({ name }) => name);
  expect(statesIn('start-up')).toEqual(['follower', 'candidate', 'leader']);
  expect(statesIn('pre-vote')).toContain('pre-candidate');
});
