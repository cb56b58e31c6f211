/** Every click on a gallery run is answered, and the answer agrees with the trace. */

import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { joined } from '../../src/core/base/words.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { eventsOfKind } from '../../src/core/sim/define/work.ts';
import { passingWorld, runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { explainRun, storyOf } from '../../src/node/api/explain.ts';
import { answerOf, answerToEdit } from '../../src/story/answer/answer.ts';
import { effectBeside } from '../../src/story/answer/effect.ts';
import { withPath } from '../../src/story/answer/effect-path.ts';
import { withoutFaults } from '../../src/story/extra-run.ts';
import { groupOf } from '../../src/story/moments/fault-occurrences.ts';
import { withNames } from '../../src/story/names.ts';
import { isAction, originOf } from '../../src/story/origin.ts';
import { accountOf } from '../../src/story/outcome/account.ts';
import { outcomeOf } from '../../src/story/outcome/outcome.ts';
import { tellWait } from '../../src/story/outcome/tell-account.ts';
import { datedFinding } from '../../src/story/standing.ts';
import { clickedRun } from '../support/clicked-runs.ts';
import { counter } from '../support/counter.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';
import { picker } from '../support/random-clicks.ts';
import { withEdit } from '../support/random-edit.ts';
import { withSetting } from '../support/random-settings.ts';
import { casesPerProtocol, sampled } from '../support/run-count.ts';
import { isBoundBy, protocols } from '../support/tested-protocols.ts';
import { scenarioOf } from './run.ts';

const checked = counter();
const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);
const RUNS = sampled(casesPerProtocol(8));
const GARBLED = /undefined|NaN|Infinity|<\/|\[object| {2}|^ |^\.(?!com)|^$/;
const ALL_HEALED = /network is connected again/;
const HEALED = /connected again|links? [^.]*works? again|\bheal(s|ed)\b/;

const brokenClaims = ({ verdicts }) => verdicts.filter(({ holds }) => holds === false).map(({ claim }) => claim);

function expectEveryFaultTold(run, { moments, effects }) {
  const { faults } = run.scenario;
  const told = moments.flatMap((moment) => moment.faults);
  for (const [index, fault] of faults.entries())
    if (originOf(run).ownFaults.includes(index) || !isAction(run, fault)) expect(told).toContain(index);
  expect(effects.map(({ fault }) => fault)).toEqual([...faults.keys()]);
  for (const { text } of [...moments, ...effects]) expect(text).not.toMatch(GARBLED);
  for (const { at } of moments)
    for (const process of run.trace.lanes)
      expect(String(tellWait(run, process, at) ?? 'Nothing.')).not.toMatch(GARBLED);
}

function expectColourOfAccount(run, { outcome: { result } }) {
  const { status } = atOnce(accountOf(run));
  expect(result === 'broken').toBe(brokenClaims(run).length > 0);
  if (status === 'short') expect(['allowed', 'broken']).toContain(result);
  if (result !== 'fine') return;
  expect(status).toBe('done');
  expect(run.trace.operations.filter((one) => one.status === 'unknown')).toEqual([]);
}

function expectTrueHealings(run, { moments }) {
  for (const { at, text } of moments.slice(0, -1)) {
    const cutAt = (time) => passingWorld(run, time).links.map(({ cut }) => cut);
    if (ALL_HEALED.test(text)) expect(cutAt(at), text).not.toContain(true);
    if (!HEALED.test(text)) continue;
    const [before, now] = [cutAt(at - 1), cutAt(at)];
    expect(!now.includes(true) || before.some((cut, link) => cut && !now[link]), text).toBe(true);
  }
}

/** It is computed from its start, unlike the lab's hidden runs. Two laws mostly ask for the same one. */
function runWithout(run, faults, known: Map<string, unknown>) {
  return known.getOrInsertComputed(faults.join(), () => runToEnd(withoutFaults(run.scenario, faults), run.protocol));
}

function expectEffectOfLastClick(run, { effects }, others) {
  const { fault, kind, together = [fault], standIns = [] } = effects.at(-1);
  const without = runWithout(run, [...together, ...standIns], others);
  if (brokenClaims(run).some((claim) => !brokenClaims(without).includes(claim))) expect(kind).toBe('broken');
  else if (kind === 'broken') expect(breaksOnlyAfterLaterFault(run, without)).toBe(true);
  if (kind === 'none') expectSameVerdictsAndWork(run, without);
}

function expectAnswerToLastClick(run, _, others) {
  const last = run.scenario.faults.length - 1;
  const before = runWithout(run, [last], others);
  const { effect, outcome } = atOnce(answerOf(run, before.scenario));
  expect(effect.faults).toEqual([last]);
  expect(outcome.text).not.toMatch(GARBLED);
  expectSoundEffect(run, effect);
  if (brokenClaims(run).some((claim) => !brokenClaims(before).includes(claim)))
    expect(effect.difference).toBe('broken');
  if (effect.difference === 'none') expectSameVerdictsAndWork(run, before);
}

function expectSoundEffect(run, { cause, difference, verdict, text, rows }) {
  // A setting may be called “Infinity”.
  const titles = run.protocol.options.map(({ title }) => `“${title}”`);
  const said = joined([cause, verdict, text, ...rows.flatMap(Object.values)]);
  if (said) expect(titles.reduce((rest, title) => rest.replaceAll(title, 'setting'), said)).not.toMatch(GARBLED);
  if (verdict.startsWith('no harm')) expect(text, '"no harm" has a reason').not.toBe('');
  expect(rows.length).toBeLessThanOrEqual(2);
  for (const { before, now } of rows) expect(now).not.toBe(before);
  if (difference === 'fine') expect(outcomeOf(run).result).toBe('fine');
}

/** A later fault excuses no earlier breach. */
function breaksOnlyAfterLaterFault(run, { trace, verdicts }) {
  const times = eventsOfKind(trace, 'fault').map((id) => trace.at(id));
  return run.verdicts.some(
    ({ holds, at }, place) => holds === false && times.some((time) => at < time && time <= verdicts[place].at),
  );
}

function expectSameVerdictsAndWork(run, other) {
  const verdictsOf = ({ verdicts }) =>
    verdicts.flatMap(({ claim, holds }) => (claim === 'can-go-on' ? [] : [[claim, holds]]));
  const workOf = (one) =>
    atOnce(accountOf(one)).entries.flatMap(({ work, tally }) => (work.id === 'probe' ? [] : [tally]));
  expect(run.trace.operations).toEqual(other.trace.operations);
  expect(verdictsOf(run)).toEqual(verdictsOf(other));
  expect(workOf(run)).toEqual(workOf(other));
}

function expectCausesOnPath(run, { effects }) {
  const { trace, verdicts } = run;
  for (const { fault, together = [fault], kind, verdict, path, steps, result, text } of effects) {
    expect(path).toEqual([...new Set(path)].sort((a, b) => a - b));
    expect(path.every((id) => id >= 0 && id < trace.length)).toBe(true);
    expect(path).toEqual(expect.arrayContaining(steps.flatMap(({ event }) => event ?? [])));
    if (verdict === 'absorbed' || verdict === 'same') expect(['fine', 'open'], text).toContain(outcomeOf(run).result);
    if (fault === undefined || ['none', 'unknown', 'absorbed'].includes(kind) || groupOf(run, fault).length > 1)
      continue;
    checked.add('paths');
    const causes = path.filter((id) => trace.kind(id) === 'fault').map((id) => trace.subject(id));
    expect(causes, text).toEqual(expect.arrayContaining(together));
    const broken = verdicts.find(
      (one) => one.holds === false && one.type === 'safety' && result.includes(withNames(run, datedFinding(run, one))),
    );
    if (kind === 'broken' && broken) expect(trace.at(path.at(-1)), text).toBeLessThanOrEqual(broken.at);
  }
}

describe.each(protocols)('random clicks on $id', ({ id, gallery }) => {
  it.each([...Array(RUNS).keys()])('are answered in case %i', (number) => {
    const run = clickedRun(id, number);
    try {
      const story = explainRun(run);
      const others = new Map();
      for (const law of [
        expectEveryFaultTold,
        expectColourOfAccount,
        expectTrueHealings,
        expectEffectOfLastClick,
        expectCausesOnPath,
        expectAnswerToLastClick,
      ])
        law(run, story, others);
    } catch (error) {
      error.message += `\n${printText(run.scenario, run.protocol)}`;
      throw error;
    }
  });

  it.each(['action', 'deletion'])('are answered for the edit "%s"', (kind) => {
    const pick = picker(SEED, `${id}/${kind}`);
    const before = galleryRun(`${id}/${pick(gallery).path}`);
    const edited = withEdit(before, pick, kind);
    checked.add('actions and deletions', Number(edited !== undefined));
    const run = edited ?? withEdit(before, pick, 'fault');
    expectSoundEffect(run, atOnce(answerToEdit(run, before.scenario)).effect);
  });

  it.each([...Array(sampled(casesPerProtocol(2))).keys()])(
    'are answered for a changed setting in case %i',
    (number) => {
      const pick = picker(SEED, `${id}/setting/${number}`);
      const before = galleryRun(`${id}/${pick(gallery).path}`);
      const run = withSetting(before, pick);
      const edit = atOnce(effectBeside(run, { ...before.scenario, duration: run.scenario.duration }));
      if (run.status !== 'finished') return expect(edit.difference).toBe('unknown');
      checked.add('settings');
      expectSoundEffect(run, edit);
      expectCausesOnPath(run, { effects: [atOnce(withPath(run, edit))] });
      if (edit.difference === 'none') expectSameVerdictsAndWork(run, before);
    },
  );
});

// Without these, a rewording would leave `expectTrueHealings` nothing to check.
it.each([
  ['partition S1,S2/S3,S4,S5', ALL_HEALED],
  ['isolate S1', HEALED],
  ['cut S1-S2', HEALED],
  ['cut S1->S2', HEALED],
  ['isolate S1\n@600ms cut S1-S2', HEALED],
])('the end of %j is told in words that the law of healings knows', (fault, words) => {
  const { moments } = explainRun(runText(`raft seed=42 duration=2s\n@500ms..1s ${fault}`));
  expect(moments.find(({ at }) => at === 1_000_000).text).toMatch(words);
});

const withWork = protocols.filter((one) => isBoundBy('work', one));

it.each(withWork)('$id names its work, so that a system that is down is amber', ({ id, gallery }) => {
  const { scenario, protocol } = galleryRun(`${id}/${gallery[0].path}`);
  const crashes = scenario.processes.map((process) => ({ kind: 'crash', at: 1, process }));
  const faults = [...scenario.faults.filter(({ kind }) => kind === 'trigger'), ...crashes];
  const advice = 'let `work` list the jobs that wait while all are down (docs/dev/protocol-parts.md)';
  const { outcome } = atOnce(storyOf(runToEnd({ ...scenario, faults }, protocol)));
  expect(['allowed', 'broken'], advice).toContain(outcome.result);
});

it('has a crash on its path that makes earlier work count as done', () => {
  const { scenario, protocol } = scenarioOf(`crdt clients=1 duration=1.4s
network delay=30ms
set replication=operations
@20ms C1 add element=eggs
@120ms C1 remove element=eggs
@20ms delay S1-S2.1 by=200ms
@1s crash S2
break no-causal-delivery`);
  const run = runToEnd(scenario, protocol);
  expectCausesOnPath(run, explainRun(run));
});

checked.atLeast({ paths: 6, settings: 2, 'actions and deletions': 3 });
