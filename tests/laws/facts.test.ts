/**
 * Up to the playhead, each start and end of a fault, and each single request, has exactly one row, whatever a prepared
 * run's stops say. A count joins only rows with equal values. Next stops at every row.
 */

import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { historyOf, historyUpTo } from '../../src/story/history/history.ts';
import { adjacentStop } from '../../src/story/history/stops.ts';
import { momentOfInstant } from '../../src/story/moments/moment.ts';
import { allMoments } from '../../src/story/moments/moments.ts';
import { isAction } from '../../src/story/origin.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { withRandomEdit } from '../support/page-scene.ts';
import { picker } from '../support/random-clicks.ts';
import { casesPerProtocol } from '../support/run-count.ts';
import { labProtocols } from '../support/tested-protocols.ts';

const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);
const MAX_FAULTS = 10;

/** From the trace. A fault on a kind of message has one row, at its first hit. */
function faultTimes(run, until) {
  const { trace, scenario } = run;
  return trace.landmarks(0, trace.countAt(until)).flatMap((id) => {
    const isRecord = trace.kind(id) === 'fault' || (trace.kind(id) === 'moot' && trace.word(id) === 'begin');
    return isRecord && trace.number(id) === 0 && !isAction(run, scenario.faults[trace.subject(id)]) ? trace.at(id) : [];
  });
}

function requestTimes({ scenario }, until) {
  return scenario.workload.flatMap(({ when }) => (when.at <= until ? when.at : [])).sort((a, b) => a - b);
}

function check(run, playheads) {
  const text = printText(run.scenario, run.protocol);
  const all = historyOf(run, atOnce(allMoments(run)));
  for (const at of playheads) {
    const timesOf = (...kinds) => historyUpTo(all, at).flatMap((row) => (kinds.includes(row.kind) ? row.at : []));
    expect(timesOf('fault', 'end'), text).toEqual(faultTimes(run, at));
    expect(timesOf('request'), text).toEqual(requestTimes(run, at));
  }
  for (const { at, repeats, moments, about, text: words } of all) {
    for (const time of repeats.filter((one) => !moments.some((moment) => moment.at === one)).slice(0, 3)) {
      const { data } = atOnce(momentOfInstant(run, time)).said;
      expect(
        moments.map(({ said }) => said.data),
        `${words} in\n${text}`,
      ).toContainEqual(data);
    }
    // A dropped message is shown where it is lost, and no press of Next leads to the start.
    const stop = atOnce(adjacentStop(run, at - 1, 1));
    if (at > 0 && about !== 'drop') expect(stop, `${words} in\n${text}`).toBe(at);
  }
  return all.length;
}

it.each(labProtocols)('the facts of $id each have one row', { timeout: 0 }, ({ id, gallery }) => {
  let rows = 0;
  for (let number = 0; number < casesPerProtocol(1); number += 1) {
    const pick = picker(SEED, `${id}/facts/${number}`);
    let run = galleryRun(`${id}/${pick(gallery).path}`);
    rows += check(run, [run.reached]);
    for (let edit = 0; edit < 8 && run.scenario.faults.length < MAX_FAULTS - 1; edit += 1)
      run = withRandomEdit(run, pick);
    rows += check(run, [Math.floor(run.reached / 3), run.reached]);
  }
  expect(rows).toBeGreaterThan(0);
});
