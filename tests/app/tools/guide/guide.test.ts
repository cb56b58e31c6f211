/** The guide: tries on edited runs and on any other run, the claims that it picks, and claims that do not apply. */
import { describe, expect, it } from 'vitest';
import { applyChange, isApplied, reversed } from '../../../../src/app/tools/guide/change.ts';
import { findFirstDifference } from '../../../../src/app/tools/guide/first-difference.ts';
import { ideaOf } from '../../../../src/app/tools/guide/idea.ts';
import { keyClaims } from '../../../../src/app/tools/guide/key-claims.ts';
import {
  commonTries,
  galleryTries,
  isAsWritten,
  restartNote,
  scenarioAfter,
  startOfWork,
} from '../../../../src/app/tools/guide/tries.ts';
import { atOnce } from '../../../../src/core/base/at-once.ts';
import { normalEdit } from '../../../../src/core/scenario/normal.ts';
import { begin } from '../../../../src/core/sim/engine/simulation.ts';
import { withUnresolvedLines } from '../../../../src/core/sim/staging/written.ts';
import { catalog } from '../../../../src/protocols/catalog.ts';
import { shownClaims } from '../../../../src/story/standing.ts';
import { scenarioOf } from '../../../laws/run.ts';
import { edited, galleryRun, mended, runText, textOf } from '../../../support/gallery-run.ts';
import { protocols } from '../../../support/tested-protocols.ts';

function triesOf(name: string) {
  const [id, path] = name.split('/');
  return galleryTries(
    catalog(id).gallery.find((run) => run.path === path),
    catalog,
  );
}

describe('a try of a gallery run', () => {
  const name = 'two-phase-commit/all-vote-yes';
  const tries = triesOf(name);
  const [voteNo, loseVote] = tries;
  const withLines = (...lines: string[]) => scenarioOf([textOf(name), ...lines].join('\n')).scenario;

  it('replaces the try before it, so that its outcome is true', () => {
    expect(scenarioAfter(voteNo.after, loseVote, tries)).toEqual(loseVote.after);
    expect(isAsWritten(loseVote.after, tries)).toBe(true);
  });

  it('keeps the edits of the learner, and then promises no outcome', () => {
    const own = ['@2s crash S1', 'set voteTimeout=300ms'];
    const one = scenarioAfter(withLines(...own), voteNo, tries);
    const both = scenarioAfter(one, loseVote, tries);
    expect(both).toEqual(withLines(...own, 'set S3 vote=no', '@0s drop S2-T1.1'));
    expect(isAsWritten(both, tries)).toBe(false);
    expect(applyChange(both, reversed(loseVote))).toEqual(one);
  });

  it('changes one setting of a line whose others were edited', () => {
    const [addGeneral] = triesOf('byzantine-generals/three-do-not-decide');
    expect(applyChange({ ...addGeneral.before, seed: 9 }, addGeneral)).toEqual({ ...addGeneral.after, seed: 9 });
  });

  it('shows where a process first acts differently, not at the time of its line', () => {
    const [{ before, after }] = triesOf('fencing/no-check');
    const protocol = catalog('fencing');
    const at = atOnce(findFirstDifference(begin(before, protocol), begin(after, protocol)));
    expect(Math.round(at / 100_000)).toBe(32); // the pause ends at 3.2 s
  });
});

it.each(protocols.map(({ id }) => id))('the tries for any run can be done and taken back in %s', (id) => {
  const simulation = galleryRun(`${id}/${catalog(id).gallery[0].path}`);
  const { scenario, protocol } = simulation;
  const tries = commonTries(scenario, startOfWork(simulation), scenario);
  expect(tries).not.toEqual([]);
  for (const one of tries) {
    const done = normalEdit(scenario, scenarioAfter(scenario, one, tries), protocol);
    expect(done, one.action).toMatchObject({ ok: true });
    expect([isApplied(scenario, one), isApplied(done.value, one)], one.action).toEqual([false, true]);
    expect(applyChange(done.value, reversed(one))).toEqual(withUnresolvedLines(scenario));
  }
});

it('names the flaw that a try takes away, if there is only one', () => {
  const { scenario, protocol } = galleryRun('raft/forget-vote');
  const first = (one: typeof scenario) => commonTries(one, 0, one, protocol.flaws)[0].action;
  expect(first(scenario)).toBe('Restore the rule (undo “Forget the vote”)');
  expect(first({ ...scenario, flaws: ['forget-vote', 'fixed-timeout'] })).toBe('Restore the rule');
});

it('the idea of an algorithm of one’s own is the comment at the top of its code', () => {
  const idea = (text: string, protocol = 'custom') =>
    ideaOf({ scenario: { protocol, code: { text } }, protocol: { summary: 'Summary.' } });
  expect(idea('// One\n// ring.\nexport default {}\n// Not this.\n')).toBe('One ring.');
  expect(idea('export default {}\n// Not this.\n')).toBe('Summary.');
  expect(idea('// My claims about Raft.\nexport default {}', 'raft')).toBe('Summary.');
});

describe('the claims of the guide', () => {
  const ids = (...given: Parameters<typeof keyClaims>) => keyClaims(...given).map(({ verdict }) => verdict.claim);

  it('are the broken ones first, and stay when an edit mends them', () => {
    const expected = ['log-matching', 'state-machine-safety', 'election-safety'];
    expect(ids(shownClaims(galleryRun('raft/no-consistency-check')), [], undefined)).toEqual(expected);
    expect(ids(shownClaims(mended('raft/no-consistency-check')), expected.slice(0, 2), undefined)).toEqual(expected);
  });

  it('are otherwise those that the run lists', () => {
    expect(ids(shownClaims(galleryRun('raft/start-up')), [], ['linearizable'])).toEqual(['linearizable']);
  });
});

describe('a claim whose premise fails', () => {
  const standing = (simulation, id: string) =>
    shownClaims(simulation).find(({ verdict }) => verdict.claim === id)?.standing;

  it.each([
    ['links', 'at-most-once', 'fair-loss', 'reliable'],
    ['links', 'delivered', 'fair-loss', 'reliable'],
    ['links', 'no-forged-delivery', 'forger-believed', 'forger-refused'],
    ['monotonic', 'never-negative', 'set-back', 'both-drift'],
    ['process-models', 'nothing-lost', 'arbitrary', 'crash-recovery'],
    ['timing-models', 'no-false-suspicion', 'partially-synchronous', 'synchronous'],
    ['ping-heartbeat', 'no-false-suspicion', 'pause', 'heartbeats'],
    ['byzantine-generals', 'agreement', 'three-do-not-decide', 'three-with-signatures'],
    ['drift-skew', 'within-band', 'early-timers', 'quartz'],
    ['ntp', 'never-back', 'step', 'slew'],
    ['ntp', 'majority-right', 'no-majority', 'false-server'],
    ['truetime', 'external-consistency', 'beyond-epsilon', 'commit-wait'],
    ['lease', 'one-believer', 'drifting-clock', 'cut-off'],
    ['fencing', 'one-acts', 'by-version', 'figure-8-5'],
    ['raft', 'linearizable', 'cap-answer', 'cap-refuse'],
    ['dns', 'bounded-age', 'slow-clock', 'walk'],
    ['rpc', 'consumed', 'retried-with-key', 'consumer-down'],
    ['retry-storm', 'recovers', 'collapse', 'recovery'],
  ])('%s: %s does not apply in %s, and holds in %s', (id, claim, excused, usual) => {
    expect(standing(galleryRun(`${id}/${excused}`), claim)).toBe('inapplicable');
    expect(standing(galleryRun(`${id}/${usual}`), claim)).toBe('holds');
  });

  it('does not apply with too many traitors, too many wrong servers, or a segment that lives too long', () => {
    const traitors = `${textOf('byzantine-generals/four-with-a-false-lieutenant')}\n@0s corrupt S3 behaviour=lie-to-all`;
    expect(standing(runText(traitors), 'validity')).toBe('inapplicable');
    const wrong = `${textOf('accidental-corruption/outvoted')}\n@1s skew S2 by=500ms\n@1s skew S3 by=500ms`;
    expect(standing(runText(wrong), 'valid-time')).toBe('inapplicable');
    const old = edited('tcp-connection/old-segment', ['linger=40ms', 'linger=40ms msl=50ms']);
    expect(standing(old, 'no-old-segment')).toBe('inapplicable');
  });

  it('keeps its verdict in the trace, and stays broken if it is broken', () => {
    expect(galleryRun('links/fair-loss').verdicts[0].holds).toBe(true);
    expect(standing(galleryRun('monotonic/measure-with-time-of-day'), 'never-negative')).toBe('broken');
  });
});

it('the crash to try is of a process that the run does not crash yet, also in a link made with it', () => {
  const { scenario } = runText('raft duration=2s\n@1.2s crash S1\n@1.2s crash S2');
  const tries = commonTries(scenario, 1_000_000, scenario);
  expect(tries[0].action).toBe('Crash S3');
  expect(tries.map(restartNote)).toEqual(['A restart follows after 500 ms.', undefined, undefined]);
  const tried = scenarioAfter(scenario, tries[0], tries);
  expect(commonTries(tried, 1_000_000, tried)[0].action).toBe('Crash S3');
});
