/** A query knows the roles that the run had, and the check of names and units accepts all that is right. */

import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { checkQuery, queryOfEvent } from '../../src/core/scenario/query/check-query.ts';
import { eventOf } from '../../src/core/scenario/query/find-events.ts';
import { holderAt } from '../../src/core/scenario/query/past-roles.ts';
import { queryNames } from '../../src/core/scenario/query/query-names.ts';
import { readEvent } from '../../src/core/scenario/query/read-events.ts';
import { worldAt } from '../../src/core/sim/engine/simulation.ts';
import { eventQuery } from '../../src/story/marks/mark-query.ts';
import { MARKED_EVENTS } from '../../src/story/marks/placed-marks.ts';
import { tellEvents } from '../../src/story/paraphrase/tell-query.ts';
import { namedQueries, readingsOf, readMetric } from '../../src/story/plot/metric.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { picker } from '../support/random-clicks.ts';
import { casesPerProtocol } from '../support/run-count.ts';
import { labProtocols } from '../support/tested-protocols.ts';

describe.each(labProtocols)('a query of $id', (protocol) => {
  it.each([...Array(casesPerProtocol(2)).keys()])('is read as it is meant, in case %i', (number) => {
    const pick = picker(Number(process.env.LIGHTCONE_SEED ?? 1), `queries/${protocol.id}/${number}`);
    const path = `${protocol.id}/${pick(protocol.gallery).path}`;
    const run = galleryRun(path);
    const { trace } = run;
    for (const text of [...namedQueries(run).keys(), ...readingsOf(run).map(({ id }) => id)]) {
      const metric = atOnce(readMetric(text, run));
      expect(metric.error ?? metric.value.warning, `${path}: ${text}`).toBeUndefined();
    }
    const events = [...Array(Math.min(trace.length, MARKED_EVENTS)).keys()];
    for (const kind of new Set(events.map((id) => trace.kind(id)))) {
      const event = pick(events.filter((id) => trace.kind(id) === kind));
      const text = eventQuery(run, event);
      const about = `${path}: ${text}`;
      const { value, mistakes } = readEvent(text, queryNames(run));
      expect(eventOf(run, value), about).toBe(event);
      expect(atOnce(checkQuery(queryOfEvent(value), mistakes, run)).warning, about).toBeUndefined();
      expect(tellEvents(value), about).not.toMatch(/undefined|NaN|object/);
      const at = trace.at(event);
      for (const { id, snapshot, status } of worldAt(run, at).processes.filter(({ client }) => !client)) {
        const { role, isDown } = holderAt(run, id, trace.countAt(at) - 1);
        expect([role, isDown], `${about}: ${id}`).toEqual([protocol.describe(snapshot).role, status === 'crashed']);
      }
    }
  });
});

it('accepts a test for the word “none” in a field that holds it', () => {
  const run = galleryRun('dns/negative');
  const { value, mistakes } = readEvent('first send Result status=none', queryNames(run));
  expect(eventOf(run, value)).toBeGreaterThan(0);
  expect(atOnce(checkQuery(queryOfEvent(value), mistakes, run)).warning).toBeUndefined();
});
