/** A pressed event has words that find it again, and a fault that is staged on it hits what was pressed. */

import { describe, expect, it } from 'vitest';
import { afterOffer, likeOffers } from '../../src/app/player/offers/event-offers.ts';
import { fixedWordings } from '../../src/app/player/offers/fault-wordings.ts';
import { normalScenario } from '../../src/core/scenario/normal.ts';
import { eventOf } from '../../src/core/scenario/query/find-events.ts';
import { readEvent } from '../../src/core/scenario/query/read-events.ts';
import { printFaultLine } from '../../src/core/scenario/text/print.ts';
import { advance, begin, runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { toUnresolvedLine } from '../../src/core/sim/staging/written.ts';
import { traceHash } from '../../src/core/sim/trace-json.ts';
import { addFault, changeFault } from '../../src/store/edits.ts';
import { eventFor, following } from '../../src/store/stage-edit.ts';
import { conditionFor, queryFor } from '../../src/story/staging/name-event.ts';
import { counter } from '../support/counter.ts';
import { picker } from '../support/random-clicks.ts';
import { casesPerProtocol } from '../support/run-count.ts';
import { labProtocols } from '../support/tested-protocols.ts';
import { scenarioOf } from './run.ts';

const checked = counter();
const WORK = 1_500;

describe.each(labProtocols.map((one) => [one.id, one]))('%s', (id, protocol) => {
  function* presses(kinds?: string[]) {
    const pick = picker(Number(process.env.LIGHTCONE_SEED ?? 1), id);
    for (let count = 0; count < casesPerProtocol(4); count += 1) {
      const { scenario } = scenarioOf(pick(protocol.gallery).text);
      const { reached } = advance(begin(scenario, protocol), scenario.duration, WORK);
      const run = runToEnd({ ...scenario, duration: Math.max(reached, 1000) }, protocol);
      const { trace } = run;
      const events = [...Array(trace.countAt(run.reached - 1)).keys()].filter(
        (one) => kinds?.includes(trace.kind(one)) ?? trace.kind(one) !== 'astray',
      );
      const topicOf = (one) => `${trace.kind(one)} ${trace.word(one)}`;
      const topic = pick([...new Set(events.map(topicOf))]);
      yield { run, pick, event: pick(events.filter((one) => topicOf(one) === topic)) };
    }
  }

  it('names a pressed event for a lesson, and for a condition', () => {
    for (const { run, event } of presses()) {
      const query = readEvent(queryFor(run, event));
      expect(query.ok && eventOf(run, query.value), queryFor(run, event)).toBe(event);
      const condition = conditionFor(run, event);
      if (condition === undefined) continue;
      checked.add('conditions');
      const probe = toUnresolvedLine({ line: { kind: 'crash', process: 'it', at: 0 }, condition }, run.scenario);
      const { faults } = runToEnd(addFault(probe)(run.scenario), protocol).scenario;
      expect(faults.at(-1).staged.met?.event, condition).toBe(event);
    }
  });

  it('gives the same run whether a pressed fault is staged or plain', () => {
    for (const { run, event, pick } of presses(['send', 'receive', 'step'])) {
      const like = run.trace.kind(event) === 'send' ? likeOffers(run, event, { kind: 'drop' }) : [];
      const offer = pick([afterOffer(run, event, '', pick(['crash', 'pause'])), ...like]);
      if (offer.obstacle !== undefined) continue;
      checked.add('faults');
      const edited = offer.edit(run.scenario);
      const index = run.scenario.faults.length;
      const plain = runToEnd(normalScenario(edited, protocol).value, protocol);
      const tie = following(plain, index, { roles: true, event: eventFor(plain, plain.scenario.faults[index]) });
      const whole = tie ? runToEnd(normalScenario(addFault(tie)(run.scenario), protocol).value, protocol) : plain;
      const fault = whole.scenario.faults[index];
      const line = printFaultLine(fault);
      if (like.includes(offer)) {
        const isLocal = run.trace.from(event) === run.trace.to(event);
        const hits = whole.trace
          .landmarks()
          .filter((one) => whole.trace.kind(one) === 'fault' && whole.trace.subject(one) === index);
        if (!isLocal)
          expect(
            hits.map((one) => whole.trace.address(whole.trace.cause(one))),
            line,
          ).toContain(run.trace.address(event));
        continue;
      }
      const fixed = fixedWordings(whole, fault).map((one) => changeFault(index, one.fault)(whole.scenario));
      for (const scenario of [edited, ...fixed])
        expect(traceHash(runToEnd(normalScenario(scenario, protocol).value, protocol).trace), line).toBe(
          traceHash(whole.trace),
        );
    }
  });
});

checked.atLeast({ conditions: 7, faults: 8 });
