/** What reads or rewrites a scenario keeps its roles, conditions and kinds of message, and shows no placeholder's time. */
import { describe, expect, it } from 'vitest';
import { aimedTries } from '../../src/analysis/explore/aimed/tries.ts';
import { QUICK_STRATEGIES, shrinkWhile } from '../../src/analysis/explore/shrink.ts';
import { aimedSpace } from '../../src/analysis/explore/space.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import { offersIn, withMove } from '../../src/core/hand/offers.ts';
import { takeOver } from '../../src/core/hand/play.ts';
import { normalScenario } from '../../src/core/scenario/normal.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { hasStagedWork, isWrittenAlike, withPlainWork } from '../../src/core/sim/as-written.ts';
import { advance, amend, begin, runToEnd, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { withTimes } from '../../src/core/sim/staging/lines.ts';
import { writtenOf } from '../../src/core/sim/staging/written.ts';
import { faultEffects } from '../../src/node/api/fault-effects.ts';
import { resizingsOf, setCast } from '../../src/store/cast-edits.ts';
import { editSpan, runAfterEdit } from '../../src/store/follow-edit.ts';
import { lengthened } from '../../src/story/longer-run.ts';
import { tryFault } from '../../src/story/map/fault-map.ts';
import { placesOf } from '../../src/story/map/places.ts';
import { planMap } from '../../src/story/map/plan.ts';
import { findOutcome } from '../../src/story/outcome/outcome.ts';
import { counter } from '../support/counter.ts';
import { picker } from '../support/random-clicks.ts';
import { casesPerProtocol } from '../support/run-count.ts';
import { withStagedLines } from '../support/staged-lines.ts';
import { labProtocols } from '../support/tested-protocols.ts';
import { scenarioOf } from './run.ts';

const checked = counter();
const WORK = 600;
const PLACEHOLDER = /\b1,?000(\.\d+)?\ss\b|[ .]2000000\b/;

/** The staged lines as they are written, apart from fixed times. */
function meaningsOf({ faults, workload }) {
  return [...faults, ...workload]
    .filter(({ staged }) => staged)
    .map(writtenOf)
    .map(({ line, condition }) => (condition ? { line, condition } : withTimes(line, [0, undefined])));
}

describe.each(labProtocols.map((one) => [one.id, one]))('%s', (id, protocol) => {
  function* samples() {
    const pick = picker(Number(process.env.LIGHTCONE_SEED ?? 1), id);
    for (let count = 0; count < casesPerProtocol(2); count += 1) {
      const { scenario: whole } = scenarioOf(pick(protocol.gallery).text);
      const { reached } = advance(begin(whole, protocol), whole.duration, WORK);
      const base = runToEnd({ ...whole, duration: Math.max(reached, 1000) }, protocol);
      const scenario = withStagedLines(base, pick, pick([1, 2, 4]));
      yield { base, scenario, pick, text: printText(scenario, protocol), run: runToEnd(scenario, protocol) };
    }
  }

  it('tells effects, the outcome and the map without a placeholder', () => {
    for (const { base, run, text, pick } of samples()) {
      const plan = atOnce(planMap(run, pick(['crash', 'drop']), 0));
      const trials = plan.targets.slice(0, 2).map((one) => atOnce(tryFault(run, pick(placesOf(run, plan, one)).fault)));
      const told = [atOnce(faultEffects(run)), atOnce(findOutcome(run)).text, trials];
      expect(JSON.stringify(told), text).not.toMatch(PLACEHOLDER);
      const { scenario } = atOnce(runAfterEdit(run, base.scenario));
      expect(scenario.duration, text).toBeLessThan(run.reached + 25_000_000);
    }
  });

  it('edits a resolved scenario like a parsed one, and keeps what is written', () => {
    for (const { run, scenario, text, pick } of samples()) {
      expect(isWrittenAlike(run.scenario, scenario), text).toBe(true);
      expect(editSpan(scenario, run), text).toBeUndefined();
      expect(hasStagedWork(withPlainWork(run.scenario)), text).toBe(false);
      const at = run.trace.at(pick([...Array(run.trace.length).keys()]));
      const casts = resizingsOf(scenario, protocol);
      const keeping = [
        (one) => takeOver(one, at),
        (one) => lengthened(one, 2 * run.reached, at),
        ...casts.flatMap(({ larger }) => (larger ? setCast(larger, protocol) : [])),
      ];
      const removing = casts.flatMap(({ smaller }) => (smaller ? setCast(smaller, protocol) : []));
      for (const edit of [...keeping, ...removing])
        expect(printText(edit(run.scenario), protocol), text).toBe(printText(edit(scenario), protocol));
      checked.add('staged lines', meaningsOf(scenario).length);
      const kept = expect.arrayContaining(meaningsOf(scenario));
      for (const edit of keeping) expect(meaningsOf(edit(run.scenario)), text).toEqual(kept);

      if (scenario.faults.some(({ kind }) => kind === 'hold')) continue;
      let played = { run: amend(run, takeOver(run.scenario, at)), at };
      for (let count = 0; count < 3; count += 1) {
        const held = advance(played.run, played.run.scenario.duration, WORK * 10);
        const world = worldAt(held, played.at);
        // Once every server has crashed for good, no move need be left.
        const isOver = world.processes.every(({ client, status }) => client || status === 'crashed');
        const moves = offersIn(held, world).flatMap((offer) => offer.moves);
        if (moves.length === 0 && isOver && scenario.model.process === 'crash-stop') break;
        checked.add('moves');
        const next = withMove(held, world, pick(moves));
        expect(meaningsOf(next.scenario), text).toEqual(kept);
        played = { run: amend(held, next.scenario), at: next.at };
      }
    }
  });

  it('searches and shrinks with the lines as they are written', () => {
    for (const { run, scenario, text } of samples()) {
      const space = { ...aimedSpace(scenario, protocol), faults: 4 };
      const [tried, ofParsed] = [run.scenario, scenario].map(
        (base) => aimedTries({ base, protocol, targets: [], space, keepsMisses: true })(1) ?? base,
      );
      expect(printText(tried, protocol), text).toBe(printText(ofParsed, protocol));
      expect(meaningsOf(tried), text).toEqual(meaningsOf(scenario));

      const hit = { at: run.reached };
      const judge = (one) => (meaningsOf(one).length === meaningsOf(scenario).length ? hit : undefined);
      const [small, other] = [run.scenario, scenario].map(
        (one) => atOnce(shrinkWhile({ scenario: one, hit }, protocol, QUICK_STRATEGIES, judge)).scenario,
      );
      expect(printText(small, protocol), text).toBe(printText(other, protocol));
      expect(normalScenario(small, protocol).ok, text).toBe(true);
      const conditions = (one) => meaningsOf(one).map(({ condition }) => condition);
      expect(conditions(small), text).toEqual(conditions(scenario));
    }
  });
});

checked.atLeast({ 'staged lines': 10, moves: 10 });
