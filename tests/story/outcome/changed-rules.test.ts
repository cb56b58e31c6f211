/** A run under a changed rule is judged beside the original, and keeps the sentences that stay true. */
import { describe, expect, it } from 'vitest';
import { present } from '../../../src/core/base/assert.ts';
import { NEVER } from '../../../src/core/sim/changes/first-departures.ts';
import { amend, runToEnd } from '../../../src/core/sim/engine/simulation.ts';
import { laterWins } from '../../../src/protocols/lww/algorithm/replica.ts';
import { departuresOf } from '../../../src/story/departures.ts';
import { momentOfEvent } from '../../../src/story/moments/moment.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { runText } from '../../support/gallery-run.ts';

const PAXOS = 'consensus duration=1s\nnetwork delay=10ms\n@100ms C1 write x=red';
const ALL = 'rule enough-accepts "accepts = acceptors"';

describe('the outcome under a changed rule', () => {
  it.each([
    [`${ALL}\n@0s crash A3`, 'broken', /got no answer.*With the original rules: /],
    [`${ALL}\n@0s crash A3\n@0s crash A2`, 'allowed', /never uses the changed rule “enough-accepts”/],
    [`${ALL}\n@0s..400ms pause A3`, 'allowed', /Compared with the original rules: .* instead of 60 ms/],
    ['rule may-accept "true"', 'fine', /“may-accept” always decides like the original/],
  ])('with %j is %s', (lines, result, text) => {
    expect(outcomeOf(runText(`${PAXOS}\n${lines}`))).toMatchObject({ result, text: expect.stringMatching(text) });
  });

  it('forgets a departure that an edit takes away', () => {
    const run = runText(`${PAXOS}\n${ALL}`);
    expect(run.departures['enough-accepts']).toBeLessThan(NEVER);
    expect(amend(run, { ...run.scenario, workload: [] }).departures).toEqual({});
  });
});

describe('a sentence under a changed rule', () => {
  const TIE = 'lww processes=2 clients=2 duration=400ms\nnetwork delay=20ms\n@100ms C1 write x=1\n@100ms C2 write x=2';

  /** The first words of a step before the first departure, of that step, and of a later one. */
  function told(more) {
    const { scenario, protocol } = runText(`${TIE}\n@300ms C1 write y=3\nrule later-wins "arriving > stored"`);
    const run = runToEnd({ ...scenario }, { ...protocol, tell: () => ({ text: 'Reason.', ...more() }) });
    const accepts = run.trace.steps('accept');
    const events = [accepts[0], run.departures['later-wins'], accepts.at(-1)];
    return events.map((id) => /^(Reason|Plain)/.exec(momentOfEvent(run, id)?.text)?.[0]);
  }

  it.each([
    ['is withheld in a step that departs', {}, ['Reason', undefined, 'Reason']],
    ['stays if it holds despite the rule', { despite: [laterWins] }, ['Reason', 'Reason', 'Reason']],
    ['is withheld from then on if it assumes the rule', { assumes: [laterWins] }, ['Reason', undefined, undefined]],
    ['gives way to its plain form', { assumes: [laterWins], plain: 'Plain.' }, ['Reason', 'Plain', 'Plain']],
  ])('%s', (_, more, words) => {
    expect(told(() => more)).toEqual(words);
  });

  it('is withheld if its assertion fails', () => {
    expect(told(() => present(undefined, 'entry'))).toEqual([undefined, undefined, undefined]);
  });
});

it('does not call a rule true when its check is left out', () => {
  expect(departuresOf(runText('raft duration=1ms\nrule one-vote "true"'))[0].text).toMatch(/” is no longer checked\.$/);
});

it('tells undone work beside a broken claim', () => {
  const run = runText(`raft clients=2 seed=42 duration=8s
title "CAP: answer what you have"
set reads=pinned-follower
@1s..7.5s every=200ms C1 write x
@1.1s..7.5s every=200ms C2 read x
@3s..5.5s partition S1,S2,C2/S3,S4,S5,C1
rule later-term "(max(term, currentTerm) != 0)"`);
  expect(outcomeOf(run).text).toMatch(/A claim is broken.*got an answer.*original rules/);
});

it('is red if ongoing work never begins, although the original stops later too', () => {
  const run = runText(`fencing seed=3 duration=5s
title "The store forgets its tokens and starts again at 1"
@1.3s..1.4s crash K1
initial K1 token=32
break forget-grants
rule may-grant "(not (request >= 1))"`);
  expect(outcomeOf(run).result).toBe('broken');
});
