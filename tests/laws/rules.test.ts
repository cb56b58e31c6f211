/** A rule's text is what runs, and any change of it gives a run that can be told and drawn. */

import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { rulesOf } from '../../src/core/rules/listing.ts';
import { printRule } from '../../src/core/rules/print-rule.ts';
import { originalResult, usesIn, versionOf } from '../../src/core/rules/rule.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { hasDeparted } from '../../src/core/sim/changes/first-departures.ts';
import { changesIn, isSameRule, mistakesOf, withRules } from '../../src/core/sim/changes/rule-changes.ts';
import { lineKey } from '../../src/core/sim/changes/rule-lines.ts';
import { decisionsAt } from '../../src/core/sim/engine/decisions.ts';
import { advance, begin, runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { machineFor } from '../../src/core/sim/protocol/runtime.ts';
import { statechartOf } from '../../src/core/sim/statechart/statechart.ts';
import { traceHash } from '../../src/core/sim/trace-json.ts';
import { illustrator } from '../../src/media/illustrator.ts';
import { DECK } from '../../src/media/slide-layout.ts';
import { explainRun } from '../../src/node/api/explain.ts';
import { pictureIds } from '../../src/story/figure-titles.ts';
import { occasionAt, tellByProtocol } from '../../src/story/moments/decision-telling.ts';
import { toldOutcome } from '../../src/story/outcome/account.ts';
import { clickedRun } from '../support/clicked-runs.ts';
import { counter } from '../support/counter.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';
import { picker } from '../support/random-clicks.ts';
import { randomText } from '../support/random-rule.ts';
import { casesPerProtocol, sampled } from '../support/run-count.ts';
import { printed } from '../support/svg.ts';
import { protocols } from '../support/tested-protocols.ts';
import { scenarioOf } from './run.ts';

const checked = counter();
const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);
const GARBLED = /undefined|NaN|Infinity|<\/|\[object|Lightcone bug/;
/** In SVG, `</` ends an element, and a tag that is left in a text is escaped. */
const GARBLED_SVG = /undefined|NaN|Infinity|&lt;\/|\[object|Lightcone bug/;
const DEPARTURE = /but the original/;

/** Far more than any gallery run takes. */
const MAX_WORK = 1_000_000;

function hasDifference(run, from, to) {
  for (let id = run.trace.countAt(from - 1); id < run.trace.countAt(to); id += 1)
    if (decisionsAt(run, id).some((one) => originalResult(one) !== undefined)) return true;
  return false;
}

/** Without their texts, which may describe the rule in force. */
function sentencesOf(run) {
  const events = Array.from({ length: Math.min(run.trace.length, 500) }, (_, id) => occasionAt(run, id));
  return [...events.map((at) => tellByProtocol(run, at)?.title?.toString()), toldOutcome(run)?.result];
}

/** The events whose title looks ahead, as "S1 cannot win" does: it asks a changed rule, and gets another answer. */
function forecastsOf(run) {
  const ids = Array.from({ length: Math.min(run.trace.length, 500) }, (_, id) => id);
  const asked = (id) => usesIn(() => tellByProtocol(run, occasionAt(run, id)));
  return new Set(ids.filter((id) => asked(id).some((use) => originalResult(use) !== undefined)));
}

function expectToldAsOriginal(run, original) {
  const forecasts = forecastsOf(run);
  const others = (one) => sentencesOf(one).filter((_, id) => !forecasts.has(id));
  expect(others(run)).toEqual(others(original));
}

function expectToldAndDrawn(run, pick) {
  const { moments, effects } = explainRun(run);
  for (const { text } of [...moments, ...effects]) expect(text).not.toMatch(GARBLED);
  for (const { at, text } of moments) if (DEPARTURE.test(text)) expect(hasDifference(run, at, at), text).toBe(true);
  const draw = atOnce(illustrator(run, { figure: pick(pictureIds(run.protocol)), theme: 'light' }, DECK.picture));
  for (const at of [pick(moments).at, run.reached]) expect(printed(draw({ at }))).not.toMatch(GARBLED_SVG);
}

describe.each(protocols.filter(({ listing }) => listing))('the rules of $id', (protocol) => {
  const { id, gallery, flaws } = protocol;
  const rules = rulesOf(protocol);

  it('and their mistakes read as they print', () => {
    expect(new Set(rules.map((rule) => rule.id)).size).toBe(rules.length);
    for (const rule of rules) {
      const changes = [rule.leftOut ?? [], ...mistakesOf(rule, protocol).map(({ text }) => text)].flat();
      expect(changes.filter((text) => isSameRule(rule, text))).toEqual([]);
      for (const text of [rule.is, ...changes])
        expect(isSameRule(rule, text, printRule(versionOf(rule, text).expression)), text).toBe(true);
    }
  });

  it('name guards that the statecharts have', () => {
    const { trace, scenario } = galleryRun(`${id}/${gallery[0].path}`);
    const extensions = gallery.flatMap(({ text }) => protocol.extensionsIn?.(scenarioOf(text).scenario) ?? []);
    const guards = trace.lanes
      .flatMap(
        (one) => statechartOf(machineFor(protocol, one, scenario.clients.includes(one)), [], extensions).transitions,
      )
      .map(({ guard }) => guard);
    expect(guards).toEqual(expect.arrayContaining(rules.flatMap((rule) => rule.guards ?? [])));
  });

  it.each(flaws.filter(({ changes }) => changes))('are all that the flaw $id changes', (flaw) => {
    const { scenario, trace } = galleryRun(`${id}/${flaw.exposedBy}`);
    const others = scenario.flaws.filter((one) => one !== flaw.id);
    const typed = withRules({ ...scenario, flaws: others }, protocol, changesIn(scenario, protocol));
    expect(traceHash(runToEnd(typed, protocol).trace)).toBe(traceHash(trace));
  });

  it.each(flaws.filter(({ changes }) => changes).slice(0, 2))('act alike if each process has $id by itself', (flaw) => {
    const { scenario, trace } = galleryRun(`${id}/${flaw.exposedBy}`);
    const plain = { ...scenario, flaws: scenario.flaws.filter((one) => one !== flaw.id) };
    const runWith = (owners) => {
      const lines = Object.entries(flaw.changes).flatMap(([rule, text]) =>
        owners.map((one) => [lineKey(rule, one), text]),
      );
      return runText(printText(withRules(plain, protocol, Object.fromEntries(lines)), protocol));
    };
    const [singly, together] = [runWith(trace.lanes), runWith([undefined])];
    expect(traceHash(singly.trace)).toBe(traceHash(trace));
    expect(singly.verdicts).toEqual(together.verdicts);
    expect(singly.departures).toEqual(together.departures);
  });

  it.each([...Array(sampled(casesPerProtocol(10))).keys()])('survive random changes in case %i', (number) => {
    const pick = picker(SEED, `rules/${id}/${number}`);
    const opened = number % 2 === 0 ? clickedRun(id, number / 2) : galleryRun(`${id}/${pick(gallery).path}`);
    const base = { ...opened.scenario, flaws: [] };
    const owner = number % 3 === 1 ? picker(SEED, `owner/${id}/${number}`)(opened.trace.lanes) : undefined;
    const lines = Array.from({ length: pick([1, 1, 2, 3]) }, () => pick(rules)).map((rule) => [
      lineKey(rule.id, owner),
      randomText(rule, protocol, pick),
    ]);
    const text = printText(withRules(base, protocol, Object.fromEntries(lines)), protocol);
    try {
      const { scenario } = scenarioOf(text);
      const run = advance(begin(scenario, protocol), scenario.duration, MAX_WORK);
      expect(run.status).toBe('finished');
      // Only a recorded decision can make the run differ.
      if (hasDifference(run, 0, run.reached)) expect(hasDeparted(run)).toBe(true);
      else {
        const original = opened.scenario.flaws.length === 0 ? opened : runToEnd(base, protocol);
        expect(traceHash(run.trace)).toBe(traceHash(original.trace));
        if (!hasDeparted(run)) expectToldAsOriginal(run, original);
      }
      expectToldAndDrawn(run, pick);
      checked.add(hasDeparted(run) ? 'departed' : 'not departed');
    } catch (error) {
      error.message += `\n${text}`;
      throw error;
    }
  });
});

it.each([
  ['raft', 'duration=2s\n@0s partition S1,C1/S2,S3,S4,S5\n@100ms C1 write x=1', 'keeps-log "false"'],
  [
    'load-balancer',
    'duration=7s\nnetwork delay=5ms\n@1.1s..4.2s crash S2\n@2.861s isolate U1',
    'may-probe "probes < -1"',
  ],
])('a changed rule of %s that never departs changes no title and no result', (id, lines, rule) => {
  const run = runText(`${id} ${lines}\nrule ${rule}`);
  expect(hasDeparted(run)).toBe(false);
  expect(sentencesOf(run)).toEqual(sentencesOf(runText(`${id} ${lines}`)));
});

it('a title does not call a majority necessary if the changed rule, though never met, asks for less', () => {
  const text = 'raft duration=1s\n@0s partition S1/S2/S3/S4/S5';
  const [original, run] = [runText(text), runText(`${text}\nrule enough-votes "votes + 1 > servers / 2"`)];
  expect(hasDeparted(run)).toBe(false);
  expect(sentencesOf(original).join()).toContain('cannot win');
  expect(sentencesOf(run).join()).not.toContain('cannot win');
  expectToldAsOriginal(run, original);
});

// Without these, a rewording would leave `expectToldAndDrawn` no departure to check.
it.each(['enough-votes "true"', 'enough-votes "false"', 'follower-commit "7"'])(
  'the departure of the rule %s is told in words that the law knows',
  (rule) => {
    const { moments } = explainRun(runText(`raft seed=42 duration=1s\nrule ${rule}`));
    expect(moments.map(({ text }) => text)).toContainEqual(expect.stringMatching(DEPARTURE));
  },
);

checked.atLeast({ departed: 3, 'not departed': 3 });
