/** Each change that the listings offer can fail, and the claims judge a changed run by what happens in it. */
import { describe, expect, it } from 'vitest';
import { rulesOf } from '../../../src/core/rules/listing.ts';
import { mistakesOf } from '../../../src/core/sim/changes/rule-changes.ts';
import { explainRun } from '../../../src/node/api/explain.ts';
import { runText } from '../../support/gallery-run.ts';
import { brokenClaims, stepsBy } from '../../support/run-queries.ts';
import { definition } from './chain-run.ts';

const BUSY = `
@300ms..1.7s every=90ms C1 write x
@310ms..1.7s every=30ms C2 read x
@325ms..1.7s every=30ms C3 read x`;
const SLOW_UPDATES = `${BUSY}\n@0s degrade S2->S3 delay=70..80ms`;
const SLOW_ACKS = `${BUSY}\n@0s degrade S2->S1 delay=70..80ms`;
const HEAD_DIES = `${BUSY}\n@800ms cut S1-S2\n@1s crash S1\n@1s crash C1`;
const TAIL_CUT_OFF = `
network delay=1ms
@820ms cut S3-M1
@820ms cut C2-M1
@960ms C1 write x
@300ms C2 read x
@400ms C2 read x
@970ms C2 read x`;
const REJOINS = `
@100ms..700ms crash S3
@600ms degrade S2->S3 delay=250..260ms
@800ms C1 write x
@1.1s..1.2s every=20ms C2 read x`;
const LOST_UPDATE = '@300ms C1 write x\n@290ms..350ms cut S1-S2';
const LOST_ANSWER = `
@300ms C1 write x=1
@290ms..400ms cut S1->C1
@350ms C2 write x=2
@320ms..1.5s every=30ms C3 read x`;

/** By rule, or by change: a run, and the claim that breaks in it. Without a claim, a request is never answered. */
const FAILURES: Record<string, readonly [lines: string, claim?: string]> = {
  'new-request': [LOST_ANSWER, 'linearizable'],
  'in-order': [`${LOST_UPDATE}\n@360ms C2 write y`, 'update-propagation'],
  commits: [SLOW_UPDATES, 'linearizable'],
  resends: [LOST_UPDATE],
  'serves-reads': [HEAD_DIES, 'linearizable'],
  'caught-up': [REJOINS, 'linearizable'],
  'read-version': [SLOW_ACKS, 'linearizable'],
  'answer-version "newest"': [SLOW_UPDATES, 'linearizable'],
  'answer-version "clean"': [SLOW_ACKS, 'linearizable'],
  'timed-out "false"': ['@200ms crash S2\n@300ms C1 write x'],
  'timed-out': [TAIL_CUT_OFF, 'linearizable'],
  'long-enough': ['@200ms crash S2\n@200ms crash S3\n@300ms C1 write x'],
  'join-position': [REJOINS, 'acknowledged-survives'],
};

describe.each(['chain', 'craq'])('the rules of %s', (id) => {
  const protocol = definition(id);
  const run = (...lines: string[]) => runText([`${id} clients=3 seed=1 duration=3s`, ...lines].join('\n'));
  const isServed = ({ trace }) => trace.operations.every(({ status }) => status === 'ok');
  // The gallery shows that each flaw fails.
  const offers = rulesOf(protocol).flatMap((rule) =>
    [rule.leftOut, ...mistakesOf(rule, {}).map(({ text }) => text)]
      .filter((text) => text && !protocol.flaws.some(({ changes }) => changes[rule.id] === text))
      .map((text) => [`${rule.id} "${text}"`, rule.id]),
  );

  it.each(offers)('fail with %s', (change, rule) => {
    const [lines, claim] = FAILURES[change] ?? FAILURES[rule];
    const [original, changed] = [run(lines), run(lines, `rule ${change}`)];
    expect(brokenClaims(original)).toEqual([]);
    if (claim) expect(brokenClaims(changed)).toContain(claim);
    else expect([original, changed].map(isServed)).toEqual([true, false]);
  });

  describe.each([1, 3])('keep a chain of two, with %i controllers,', (count) => {
    const processes = ['S1', 'S2', 'S3', ...['M1', 'M2', 'M3'].slice(0, count)];
    const shortened = (...lines: string[]) =>
      runText(
        [
          `${id} processes=${processes} duration=4s`,
          'rule long-enough "remaining >= 2"',
          '@1.3s C1 write x=1',
          ...lines,
        ].join('\n'),
      );
    const chainsIn = (ended) => [
      ...new Set(stepsBy(ended, 'configure', 'S2').map(({ detail }) => detail.chain.join())),
    ];

    it('and say why the write waits', () => {
      const ended = shortened('@600ms crash S3', '@1.2s crash S1');
      expect(chainsIn(ended)).toEqual(['S1,S2,S3', 'S1,S2']);
      const told = JSON.stringify(explainRun(ended));
      expect(told).toContain('A chain of 1 server would be too short');
      expect(told).toContain('out, because the chain would be too short');
    });

    it('and take the silent server out once another has joined', () => {
      const ended = shortened('@600ms..2s crash S3', '@1.2s crash S1');
      expect(chainsIn(ended)).toEqual(['S1,S2,S3', 'S1,S2', 'S2,S3']);
      expect([isServed(ended), brokenClaims(ended)]).toEqual([true, []]);
    });

    it('and go on when the silent server returns', () => {
      const ended = shortened('@600ms crash S3', '@1.2s..2s crash S1');
      expect([chainsIn(ended).at(-1), isServed(ended), brokenClaims(ended)]).toEqual(['S1,S2', true, []]);
    });
  });

  it('see a commit at the head, which no ack precedes', () => {
    expect(brokenClaims(run('@300ms C1 write x', 'rule commits "position = 1"'))).toContain('in-process');
  });

  it.each(['join-position "2"', 'timed-out "silence > lease"', 'resends "true"'])(
    'break no claim with %s',
    (change) => {
      for (const lines of [REJOINS, TAIL_CUT_OFF]) expect(brokenClaims(run(lines, `rule ${change}`))).toEqual([]);
    },
  );

  it('excuse a slow clock only if the lease outlasts the timeout in force', () => {
    const isExcused = (...lines: string[]) =>
      run(BUSY, '@0s drift S3 ppm=-400000', ...lines).verdicts.some(({ holds }) => holds === null);
    expect([isExcused(), isExcused('rule timed-out "silence > 2 * timeout"')]).toEqual([true, false]);
  });

  it('do not say that a write must reach the tail when it need not', () => {
    const told = (...lines: string[]) => JSON.stringify(explainRun(run('@200ms cut S2-S3', ...lines)));
    expect(told()).toContain('must pass');
    expect(told('rule commits "position >= 2"')).not.toContain('must pass');
  });
});
