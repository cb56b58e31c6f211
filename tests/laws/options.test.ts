import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { unmetNeed, usersOf } from '../../src/core/scenario/validate/option-fit.ts';
import { advance, begin, passingWorld, runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { shownClaims } from '../../src/story/standing.ts';
import { tellRun } from '../../src/tell/tell-run.ts';
import { counter } from '../support/counter.ts';
import { protocols } from '../support/tested-protocols.ts';
import { eventsOf, scenarioOf } from './run.ts';

const checked = counter();

// A count that does not say `integer` would be a duration of a few µs.
it.each(protocols)('the options of $id have fallbacks within their bounds', ({ options }) => {
  const outside = options.filter(
    (option) => 'min' in option && [option.fallback].flat().some((value) => value < option.min || value > option.max),
  );
  expect(outside).toEqual([]);
});

/** Longer runs take too long to tell, and are cut short. */
const MAX_WORK = 600;
/** So many of a protocol's runs are tried with other values. */
const VARIED_RUNS = 4;
const RUNS_PER_OPTION = 2;

function shortRun(scenario, protocol) {
  const run = advance(begin(scenario, protocol), scenario.duration, MAX_WORK);
  return run.reached < scenario.duration ? runToEnd({ ...scenario, duration: run.reached }, protocol) : run;
}

function otherValues({ kind, choices, fallback, min, max }) {
  if (kind === 'boolean') return [!fallback];
  if (kind === 'choice' || kind === 'text') return choices?.filter((choice) => choice !== fallback) ?? [];
  const scaled = (factor) => (value) => Math.min(max, Math.max(min, Math.round(value * factor) || 1));
  return [0.3, 3].map((factor) => (Array.isArray(fallback) ? fallback.map(scaled(factor)) : scaled(factor)(fallback)));
}

/** Runs in which the option's run-wide value matters: first the gallery's own, then some with another value. */
function* runsThatNeed(option, gallery, protocol) {
  const { id, fallback } = option;
  for (const scenario of gallery.filter(({ options }) => id in options)) yield shortRun(scenario, protocol);
  const others = gallery.filter((one) => !(id in one.options) && !unmetNeed(option, one, protocol));
  for (const scenario of others.slice(0, VARIED_RUNS)) {
    const usual = shortRun(scenario, protocol);
    for (const value of otherValues(option).filter((one) => one !== fallback)) {
      const run = shortRun({ ...usual.scenario, options: { ...scenario.options, [id]: value } }, protocol);
      if (firstDifference(run, usual)) yield run;
    }
  }
}

function firstDifference(run, other) {
  const events = eventsOf(other);
  return eventsOf(run).find((event, id) => event !== events[id]);
}

/** Gives the run-wide values of an option, and of those that scale with it, to each of their users. */
function singly({ scenario, protocol }, { id }) {
  const options = { ...scenario.options };
  const processOptions = { ...scenario.processOptions };
  for (const option of protocol.options.filter((one) => one.id === id || one.scalesWith === id)) {
    const value = options[option.id] ?? option.fallback;
    delete options[option.id];
    for (const user of usersOf(option, scenario, protocol))
      processOptions[user] = { [option.id]: value, ...processOptions[user] };
  }
  return runToEnd({ ...scenario, options, processOptions }, protocol);
}

/** An empty bar looks the same on any scale. */
const drawn = (_, value) => (value?.level === 0 ? { ...value, of: 1 } : value);

function shown(run) {
  const { moments } = atOnce(tellRun(run, { outcome: true, moments: true }));
  return {
    claims: shownClaims(run),
    sentences: moments.map(({ at, title, text }) => `${at} ${title}: ${text}`),
    scenes: moments.map(({ at }) => JSON.stringify(run.protocol.scene?.(passingWorld(run, at), run), drawn)),
  };
}

describe.each(protocols.filter(({ options }) => options.some(({ perProcess }) => perProcess)))('in $id', (protocol) => {
  // Without its title, a run is not told with the gallery's captions.
  const gallery = protocol.gallery.map(({ text }) => ({ ...scenarioOf(text).scenario, title: '' }));

  it.each(protocol.options.filter(({ perProcess }) => perProcess))(
    'a value of $id for each of its users is the same as one for the whole run',
    (option) => {
      for (const run of runsThatNeed(option, gallery, protocol).take(RUNS_PER_OPTION)) {
        checked.add('runs');
        const other = singly(run, option);
        const label = JSON.stringify(run.scenario.options);
        expect(firstDifference(run, other), label).toBeUndefined();
        expect(other.trace.length, label).toBe(run.trace.length);
        expect(shown(other), label).toEqual(shown(run));
      }
    },
  );
});

checked.atLeast({ runs: 30 });
