/** The history is a function of the scenario and the playhead, and its past does not change. */

import { describe, expect, it } from 'vitest';
import { triedScenario } from '../../src/app/tools/guide/tries.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import { normalScenario } from '../../src/core/scenario/normal.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { advance, rewind, runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { setCast } from '../../src/store/cast-edits.ts';
import { historyOf, historyUpTo } from '../../src/story/history/history.ts';
import { lengthened } from '../../src/story/longer-run.ts';
import { allMoments, sentencesIn } from '../../src/story/moments/moments.ts';
import { originOf } from '../../src/story/origin.ts';
import { counter } from '../support/counter.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';
import { withRandomEdit } from '../support/page-scene.ts';
import { picker } from '../support/random-clicks.ts';
import { casesPerProtocol } from '../support/run-count.ts';
import { labProtocols, protocols } from '../support/tested-protocols.ts';
import { scenarioOf } from './run.ts';

const checked = counter();
const SEED = Number(process.env.LIGHTCONE_SEED ?? 1);
const EDITS = 5;

const rowsBefore = (run, end) =>
  historyUpTo(historyOf(run, atOnce(allMoments(run))), end - 1).map(({ at, kind, text, fate, note, times, moments }) =>
    [at, kind, text, fate?.text, note, times, ...moments.filter((one) => one.at < end).map((one) => one.text)].join(
      ' ',
    ),
  );

const runOfTry = (protocol, source, tried) => runToEnd(triedScenario(source, tried, () => protocol).value, protocol);

const timeOf = (line) => line.at ?? line.when.at;

/** The next run, and the time of what it adds: faults, a request, or more time. */
function editOf(run, pick) {
  const { scenario, protocol } = run;
  if (pick([false, false, false, true])) {
    const longer = normalScenario(lengthened(scenario, scenario.duration * 1.3, scenario.duration, false), protocol);
    return [advance(rewind(run, longer.value)[0], Infinity), scenario.duration];
  }
  const next = withRandomEdit(run, pick);
  const added = [
    ...next.scenario.faults.slice(scenario.faults.length),
    ...next.scenario.workload.slice(scenario.workload.length),
  ];
  return [next, Math.min(...added.map(timeOf), scenario.duration)];
}

it.each(labProtocols)('edits of a run of $id change no earlier row, and a link has the same', { timeout: 0 }, (one) => {
  for (let number = 0; number < casesPerProtocol(2); number += 1) {
    const pick = picker(SEED, `${one.id}/history/${number}`);
    const source = pick(one.gallery);
    const prepared = galleryRun(`${one.id}/${source.path}`);
    // Without its title a run is not from the gallery, and has no prepared stops.
    const untitled = { ...prepared.scenario, title: '', faults: [] };
    const tried = pick([false, ...source.tries]);
    let run =
      number % 2 === 1 ? runToEnd(untitled, prepared.protocol) : tried ? runOfTry(one, source, tried) : prepared;
    for (let edit = 0; edit < EDITS; edit += 1) {
      const [next, at] = editOf(run, pick);
      expect(rowsBefore(next, at), `before ${at} in\n${printText(next.scenario, next.protocol)}`).toEqual(
        rowsBefore(run, at),
      );
      checked.add('rows', rowsBefore(run, at).length);
      run = next;
    }
    // A copy of the protocol has nothing cached.
    const text = printText(run.scenario, run.protocol);
    const reloaded = runToEnd(scenarioOf(text).scenario, { ...run.protocol });
    expect(rowsBefore(reloaded, Infinity), text).toEqual(rowsBefore(run, Infinity));
  }
});

it('a new client, which joins a side of a prepared partition, changes no earlier row', () => {
  const { scenario, protocol } = galleryRun('primary-backup/split-brain');
  const early = { ...scenario, faults: [...scenario.faults, { kind: 'pause', process: 'S3', at: 0, until: 1000 }] };
  const larger = setCast({ ...scenario, clients: [...scenario.clients, 'C3'] }, protocol)(early);
  const [run, next] = [early, larger].map((one) => runToEnd(normalScenario(one, protocol).value, protocol));
  expect(next.scenario.faults[0].groups.flat()).toContain('C3');
  expect(originOf(next).ownFaults).toEqual([1]);
  expect(rowsBefore(next, Infinity)).toEqual(rowsBefore(run, Infinity));
});

it('a new client is not named among those that stay cut off, before its first request', () => {
  const [run, next] = ['C2', 'C2,C3'].map((clients, index) =>
    runText(
      `lww clients=${index + 2} duration=1s\n@100ms C1 write x=1\n@200ms C2 write x=2\n@400ms partition S1,C1/S2,S3,${clients}\n@400ms..600ms cut S1-S2`,
    ),
  );
  expect(rowsBefore(run, Infinity)).toContainEqual(expect.stringContaining('cut off from S2, S3 and C2.'));
  expect(rowsBefore(next, Infinity)).toEqual(rowsBefore(run, Infinity));
});

it('the network is not called connected while a client without a request is cut off', () => {
  const run = runText('lww clients=1 duration=1s\n@100ms isolate C1\n@200ms..600ms partition S1/S2,S3');
  expect(rowsBefore(run, Infinity).find((row) => row.startsWith('600000'))).toContain('C1 is cut off');
});

it('more of a repeated request changes no row before the first new one', () => {
  const run = galleryRun('multi-paxos/stable-leader');
  const longer = normalScenario(lengthened(run.scenario, 1_200_000, 611_000), run.protocol).value;
  const next = runToEnd(longer, run.protocol);
  expect(originOf(next).firstEditAt).toBe(700_000);
  expect(rowsBefore(next, 700_000)).toEqual(rowsBefore(run, 700_000));
});

it.each(protocols)('an edit after the key of a try of $id changes no earlier row', (protocol) => {
  for (const one of protocol.gallery)
    for (const tried of one.tries.filter(({ keyAt }) => keyAt !== undefined)) {
      const run = runOfTry(protocol, one, tried);
      // Before the try's own edit, the run is the prepared one.
      if (tried.keyAt < originOf(run).firstEditAt) expect(one.stops, tried.words).toContain(tried.keyAt);
      const { faults, processes } = run.scenario;
      checked.add('tries');
      const at = tried.keyAt + 1;
      const edited = { ...run.scenario, faults: [...faults, { kind: 'pause', process: processes[0], at }] };
      const next = advance(rewind(run, normalScenario(edited, protocol).value)[0], Infinity);
      expect(rowsBefore(next, at), tried.words).toEqual(rowsBefore(run, at));
    }
});

describe.each(protocols)('the prepared stops of $id', ({ id, gallery }) => {
  it('each have a sentence', () => {
    for (const { path, stops = [] } of gallery) {
      const run = galleryRun(`${id}/${path}`);
      const untold = stops.filter((at) => atOnce(sentencesIn(run, at, at)).length === 0);
      expect(untold, `correct "# stops:" in ${path}`).toEqual([]);
    }
  });
});

checked.atLeast({ rows: 100, tries: 5 });
