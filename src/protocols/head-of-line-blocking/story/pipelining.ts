/** Sentences and measures for pipelined requests and for a slow response. */

import { say } from '#say';
import type { AtStep, EndedRun, Measure, OutcomeTelling, Telling, World } from '../../toolkit.ts';
import {
  count,
  countMeasure,
  harmMeasure,
  inMs,
  joined,
  listOf,
  meanOf,
  stateIn,
  statesIn,
  timeMeasure,
} from '../../toolkit.ts';
import { type Browser, browser } from '../algorithm/browser.ts';
import { type MixUp, type Slow, stepsIn } from '../algorithm/messages.ts';
import { SLOW_RESOURCE } from '../algorithm/options.ts';
import { mayRespond } from '../algorithm/responses.ts';
import { versionAt, wayOf } from './browser-names.ts';
import { latestPage, type Waterfall } from './waterfall.ts';

const focus = { chain: 1, effects: false };
const UNNAMED = say`An HTTP/1.1 response does not name its request.`;

export function ofPreparing({ who, detail: { client, resource, behind }, world }: AtStep<Slow>): Telling | undefined {
  const state = stateIn(browser, world(), client);
  if (state === undefined) return undefined;
  const slow = say`${who} is slow to prepare resource ${resource}.`;
  if (behind.length === 0) {
    const reach =
      state.version === 'http1'
        ? say`The request occupies its connection meanwhile.`
        : say`Other responses can pass it on the same connection.`;
    return { title: 'A slow response', text: say`${versionAt(world(), client)}: ${slow} ${reach}`, focus };
  }
  const text = say`${slow} A pipeline keeps the order of the requests, so <fault>${count(behind.length, 'response')} must wait behind it</fault>.`;
  return {
    title: 'The pipeline is blocked',
    text,
    plain: slow,
    weight: 'key',
    rule: mayRespond,
    focus,
  };
}

export function ofReady({ who, detail: { resource, behind } }: AtStep<Slow>): Telling {
  const ready = say`${who} has resource ${resource} ready.`;
  const told = { title: 'The slow response is ready', text: ready, focus };
  if (behind.length === 0) return told;
  return {
    ...told,
    text: say`${ready} Until now it has <fault>blocked ${count(behind.length, 'finished response')}</fault>.`,
    assumes: [mayRespond],
    plain: ready,
    weight: 'key',
  };
}

export function ofMixUp({ who, detail: { resource, awaited } }: AtStep<MixUp>): Telling {
  const text = say`${UNNAMED} So ${who} takes data of resource ${resource} for resource ${awaited}, which it asked for earlier.`;
  return { title: 'Responses are mixed up', text, weight: 'harm', focus };
}

export function mixUpOutcome({ trace }: EndedRun): Telling | undefined {
  const { length } = stepsIn('mix-up', trace);
  if (length === 0) return undefined;
  return {
    title: 'Responses are mixed up',
    text: say`${UNNAMED} <fault>${count(length, 'response')} came out of turn</fault>, and went to the wrong request.`,
  };
}

/** How long the other resources took at each browser, if a response was slow and all pages are loaded. */
export function slowOutcome(loads: readonly (Waterfall & { readonly state: Browser })[]): OutcomeTelling | undefined {
  if (loads.some(({ slow, until, state }) => slow === undefined || until === null || state.resources === 1))
    return undefined;
  const times = loads
    .slice(0, 3)
    .map((page) => say`${inMs(Math.max(...timesOfOthers(page)), 0)} over ${wayOf(page.state)}`);
  const blocked = Math.max(...loads.map(({ slow }) => slow?.behind.length ?? 0));
  const text = joined([
    blocked > 0
      ? say`One slow response <fault>blocked ${count(blocked, 'response')}</fault> in its pipeline.`
      : say`Resource ${SLOW_RESOURCE} was slow.`,
    say`The others were complete after ${listOf(times)}.`,
  ]);
  return { result: 'fine', title: 'The page is loaded', isKey: true, text };
}

/** From the start of the page until each resource but the slow one was complete. */
function timesOfOthers({ rows, from }: Waterfall): readonly number[] {
  return rows.flatMap(({ resource, complete }) =>
    resource > SLOW_RESOURCE && complete !== null ? [complete - from] : [],
  );
}

export function pipeliningMeasures(world: World, { scenario, trace }: EndedRun): readonly Measure[] {
  if (!scenario.options.slowResponse && !statesIn(browser, world).some(({ pipelines }) => pipelines)) return [];
  const pages = scenario.clients.flatMap((client) => latestPage(trace, client) ?? []);
  const mean = meanOf(pages.every(({ until }) => until !== null) ? pages.flatMap(timesOfOthers) : []);
  const used = new Set(stepsIn('request', trace).map(({ process, detail }) => `${process} ${detail.connection}`));
  return [
    harmMeasure('mixed-up-responses', 'The number of mixed-up responses', stepsIn('mix-up', trace).length),
    ...(mean !== undefined
      ? [timeMeasure('fast-resources', 'The mean time to load a fast resource', Math.round(mean))]
      : []),
    countMeasure('sockets', 'The number of sockets', used.size),
  ];
}
