/** Every topic has actions and settings of its own, and each of them changes the run (docs/dev/controls.md). */
import { appendFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { actionOffer } from '../../src/app/player/controls/action-offer.ts';
import { MAX_CONTROLS, titleOfAction } from '../../src/app/player/controls/controls-of.ts';
import { shownSetting } from '../../src/app/player/controls/shown-setting.ts';
import { isWaitingAt, waitsOf } from '../../src/app/player/controls/waiting.ts';
import { findFirstDifference } from '../../src/app/tools/guide/first-difference.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import { sendsHitBy } from '../../src/core/model/trace/fault-hits.ts';
import { normalEdit } from '../../src/core/scenario/normal.ts';
import { printFaultLine, printOperation } from '../../src/core/scenario/text/print.ts';
import { begin, runToEnd, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { hasBegun, plannedTimeOf, withLongerDuration } from '../../src/core/sim/staging/written.ts';
import { topicFiles } from '../../src/protocols/topics.ts';
import { editMoment } from '../../src/store/edit-moment.ts';
import { runAfterEdit } from '../../src/store/follow-edit.ts';
import { galleryScenario } from '../../src/story/origin.ts';
import { shownClaims } from '../../src/story/standing.ts';
import * as reasons from '../../src/strings/en/topic-controls.ts';
import { counter } from '../support/counter.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { isPublished, protocols } from '../support/tested-protocols.ts';

const checked = counter();

/** In characters, so that each fits its place in the column. */
const LONGEST = { action: 26, setting: 22, choice: 24 };
/** The time in which a fault that waits must find its target, µs. */
const AFTERMATH = 3_000_000;
/** These may wait in vain: a set needs a write and a read first, and the transfer ends just after the run does. */
const NEVER_COMES = ['cache: Delay a set', 'tcp-congestion: Lose a segment'];
/** Why a press may do nothing in some run. Anything else is a mistake in the action's text. */
const REASONS = new RegExp(
  [reasons.nobodyIs('.*'), reasons.isOver, reasons.isTooLateToWait, reasons.isDoneAlready, reasons.hasNoClient]
    .concat(
      ' is (not )?(down|paused)',
      ' model',
      '^No spare server',
      '^All proposers know',
      '^The lieutenants have decided',
      ' synchronous',
      '^Only .* may do that',
    )
    .join('|'),
);

const hasTopic = (protocol) => isPublished(protocol) && protocol.id !== 'skeleton';

function opened(protocol, path) {
  const gallery = protocol.gallery.find((one) => one.path === path) ?? protocol.gallery[0];
  return galleryRun(`${protocol.id}/${gallery.path}`);
}

function edited({ scenario, protocol }, edit, name) {
  const next = normalEdit(scenario, edit(scenario), protocol);
  expect(next.error, name).toBeUndefined();
  return next.value;
}

/** `share`: the playhead, as a share of the run. */
function offerOf(run, action, share, selected = undefined) {
  return actionOffer(run, pointAt(run, Math.round(run.scenario.duration * share)), action, selected);
}

function pointAt(run, cursor) {
  const { protocol, scenario, trace } = run;
  return { protocol, scenario, trace, world: worldAt(run, cursor), at: editMoment(run, cursor) };
}

/** Presses the action, checks that it acts from the playhead on, and tells what came of it. */
function pressedAt(run, action, cursor, name) {
  const point = pointAt(run, cursor);
  const offer = actionOffer(run, point, action);
  if (!offer.ok) {
    expect(offer.error, name).toMatch(REASONS);
    return `refused: ${offer.error}`;
  }
  const scenario = edited(run, offer.value.edit, name);
  const next = runToEnd({ ...scenario, duration: Math.max(scenario.duration, cursor + AFTERMATH) }, run.protocol);
  const past = ({ trace }) =>
    Array.from({ length: trace.countAt(cursor - 1) }, (_, id) => [trace.at(id), trace.kind(id), trace.word(id)]);
  // A new client starts at time 0.
  if (scenario.clients.length === run.scenario.clients.length) expect(past(next).join(), name).toBe(past(run).join());
  const requests = next.scenario.workload.slice(run.scenario.workload.length).filter(({ when }) => 'at' in when);
  for (const request of requests) expect(plannedTimeOf(request), name).toBe(point.at);
  const faults = [...next.scenario.faults.entries()].slice(run.scenario.faults.length).map(([index, fault]) => {
    const [hit] = sendsHitBy(next.trace, index);
    const at = fault.staged?.messages ? hit && next.trace.at(hit) : hasBegun(fault) ? fault.at : undefined;
    const wait = waitsOf(next).find((one) => one.fault === index && isWaitingAt(one, point.at));
    expect(at ?? cursor, name).toBeGreaterThanOrEqual(cursor);
    // A fault that lasts is in force from the press on, whenever its first message comes.
    const isNow = at <= point.at + 1 || (fault.at === point.at && fault.until !== undefined);
    expect(isNow || wait !== undefined, `${name} acts now, or waits in view`).toBe(true);
    if (wait) expect(actionOffer(next, pointAt(next, point.at), action).ok, `${name}, again`).toBe(false);
    if (wait && at === undefined)
      expect(NEVER_COMES, `${name} finds its target`).toContain(`${run.protocol.id}: ${titleOfAction(run, action)}`);
    return `${printFaultLine(fault)} [${wait?.text ?? 'now'}: ${fault.process ?? ''} ${at}]`;
  });
  checked.add('presses');
  expect(requests.length + faults.length, name).toBeGreaterThan(0);
  return [...faults, ...requests.map((one) => `${one.client} ${printOperation(one)}`), offer.value.note ?? []]
    .flat()
    .join('; ');
}

/** The run as the page leaves it, with the time that the action needs. */
function pressed(run, action, share) {
  const name = `${titleOfAction(run, action)} at ${share} of the run`;
  const offer = offerOf(run, action, share);
  expect(offer.error, name).toBeUndefined();
  return atOnce(runAfterEdit(runToEnd(edited(run, offer.value.edit, name), run.protocol), run.scenario));
}

/** Whether some process behaves differently. More time alone is no difference. */
function differ({ protocol }, before, after) {
  const runs = [{ ...before, duration: after.duration }, after].map((one) => begin(one, protocol));
  return atOnce(findFirstDifference(...runs)) !== undefined;
}

/** The significant digits of the first number, which are the same in every unit. */
const digitsOf = (text) =>
  /[\d.]+/
    .exec(text)[0]
    .replace('.', '')
    .replace(/^0+|0+$/g, '');

function valuesOf(shown) {
  return shown.kind === 'slider' ? [shown.range.from, shown.range.to] : [...shown.choices.keys()];
}

describe.each(protocols.filter(hasTopic))('the controls of $id', (protocol) => {
  const topicRun = () => opened(protocol, topicFiles.get(protocol.id)?.scene);

  it('are few, its own, and have short names', () => {
    for (const gallery of protocol.gallery) {
      const run = { protocol, scenario: galleryScenario(gallery, protocol) };
      const { actions, settings } = protocol.controls(run.scenario);
      const shown = settings.flatMap((setting) => shownSetting(run, setting) ?? []);
      for (const list of [actions, shown]) {
        expect(list.length, gallery.path).toBeGreaterThan(0);
        expect(list.length, gallery.path).toBeLessThanOrEqual(MAX_CONTROLS);
      }
      const tooLong = [
        ...actions.map((one) => titleOfAction(run, one)).filter(({ length }) => length > LONGEST.action),
        ...shown.map(({ title }) => title).filter(({ length }) => length > LONGEST.setting),
        ...shown.flatMap(({ choices = [] }) => choices).filter(({ length }) => length > LONGEST.choice),
      ];
      expect(tooLong, gallery.path).toEqual([]);
    }
  });

  it('each step of a slider shows its own value, unrounded', () => {
    const run = topicRun();
    for (const setting of protocol.controls(run.scenario).settings) {
      const { kind, title, range, textOf } = shownSetting(run, setting);
      if (kind !== 'slider') continue;
      checked.add('sliders');
      for (let value = range.from; value <= range.to; value += range.step)
        expect(digitsOf(textOf(value)), `${title}: ${textOf(value)}`).toBe(digitsOf(String(value)));
    }
  });

  it('each action happens now, waits in view, or says why not: at the start, in the middle, at the end and after it', () => {
    const run = topicRun();
    const { duration } = run.scenario;
    const longer = runToEnd(withLongerDuration(run.scenario, 2 * duration), protocol);
    for (const action of protocol.controls(run.scenario).actions)
      for (const share of [0, 0.5, 1, 1.5]) {
        const name = `${protocol.id}: ${titleOfAction(run, action)} at ${share * duration}`;
        const told = pressedAt(share > 1 ? longer : run, action, share * duration, name);
        if (process.env.LIGHTCONE_PRINT) appendFileSync(process.env.LIGHTCONE_PRINT, `${name}: ${told}\n`);
      }
  });

  it('each action changes the topic’s run, if it is pressed early enough', () => {
    const run = topicRun();
    const changes = (action, share) =>
      offerOf(run, action, share).ok && differ(run, run.scenario, pressed(run, action, share).scenario);
    for (const action of protocol.controls(run.scenario).actions)
      expect(
        [0.1, 0, 0.5].some((share) => changes(action, share)),
        titleOfAction(run, action),
      ).toBe(true);
  });

  it('no request breaks a premise of the topic’s run, even while its client is busy', () => {
    const run = topicRun();
    const lapsed = (one) => shownClaims(one).flatMap((c) => (c.standing === 'inapplicable' ? c.verdict.claim : []));
    for (const action of protocol.controls(run.scenario).actions.filter((one) => one.request && !one.meets))
      expect(lapsed(run), titleOfAction(run, action)).toEqual(
        expect.arrayContaining(lapsed(pressed(pressed(run, action, 0.3), action, 0.3))),
      );
  });

  it('each setting shows what was set, and changes the topic’s run, at least after one of the actions', () => {
    const run = topicRun();
    const { actions, settings } = protocol.controls(run.scenario);
    for (const [place, setting] of settings.entries()) {
      const shown = shownSetting(run, setting);
      expect(shown.obstacle, shown.title).toBeUndefined();
      expect(shown.kind === 'slider' || shown.value >= 0, `${shown.title} has the run’s value`).toBe(true);
      for (const value of valuesOf(shown)) {
        const next = { protocol, scenario: edited(run, shown.set(value), `${shown.title}: ${value}`) };
        expect(shownSetting(next, protocol.controls(next.scenario).settings[place]).value, shown.title).toBe(value);
      }
      const changes = (base) =>
        valuesOf(shown).some((value) => differ(base, base.scenario, edited(base, shown.set(value), shown.title)));
      const changesAfter = (action) =>
        [0.1, 0, 0.2].some((share) => offerOf(run, action, share).ok && changes(pressed(run, action, share)));
      expect(changes(run) || actions.some(changesAfter), shown.title).toBe(true);
    }
  });
});

describe.each(protocols.filter(hasTopic))('in every gallery run of $id', (protocol) => {
  it.each(protocol.gallery)('$path: each control makes a valid edit, or says why it cannot', ({ path }) => {
    const run = opened(protocol, path);
    const { actions, settings } = protocol.controls(run.scenario);
    const { processes, clients } = run.scenario;
    for (const action of actions)
      for (const selected of new Set([undefined, processes.at(-1), clients.at(-1)])) {
        const offer = offerOf(run, action, 0.5, selected);
        if (offer.ok) edited(run, offer.value.edit, titleOfAction(run, action));
        else expect(offer.error, titleOfAction(run, action)).toMatch(REASONS);
      }
    for (const shown of settings.flatMap((setting) => shownSetting(run, setting) ?? []))
      expect(
        valuesOf(shown).some((value) => normalEdit(run.scenario, shown.set(value)(run.scenario), protocol).ok),
        shown.title,
      ).toBe(true);
  });
});

checked.atLeast({ sliders: 3, presses: 20 });
