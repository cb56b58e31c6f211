/** What protocols promise: each flaw is caught where it says, and only with the flaw. */
import { describe, expect, it } from 'vitest';
import { figureTitles } from '../../src/story/figure-titles.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { brokenClaims } from '../support/run-queries.ts';
import { protocols } from '../support/tested-protocols.ts';
import { whole } from './run.ts';

const cases = protocols.flatMap((protocol) => protocol.flaws.map((flaw) => ({ id: flaw.id, protocol, flaw })));

describe('a rule left out', () => {
  it.each(cases)(
    '$id of $protocol.id breaks a claim that it names, in the run that exposes it, and only because of it',
    ({ protocol, flaw }) => {
      const advice = `add runs/NUMBER-${flaw.exposedBy}.scenario, in which "break ${flaw.id}" breaks ${flaw.breaks}`;
      expect(
        protocol.gallery.map(({ path }) => path),
        advice,
      ).toContain(flaw.exposedBy);
      const simulation = galleryRun(`${protocol.id}/${flaw.exposedBy}`);
      const { scenario } = simulation;
      expect(scenario.flaws, advice).toContain(flaw.id);
      const found = brokenClaims(simulation);
      expect(
        flaw.breaks.filter((claim) => found.includes(claim)),
        advice,
      ).not.toEqual([]);
      const mended = { ...scenario, flaws: scenario.flaws.filter((id) => id !== flaw.id) };
      expect(brokenClaims(whole(mended, protocol)).filter((claim) => flaw.breaks.includes(claim))).toEqual([]);
    },
  );
});

describe.each(protocols)('$id', (protocol) => {
  it('names in its flaws and claims only what there is', () => {
    const ids = [protocol.monitors, protocol.situations, protocol.flaws].map((list) => list.map(({ id }) => id));
    for (const list of ids) expect(new Set(list).size).toBe(list.length);
    const claims = protocol.monitors.map(({ id }) => id);
    for (const { breaks } of protocol.flaws) expect(breaks.filter((claim) => !claims.includes(claim))).toEqual([]);
    const figures = figureTitles(protocol).map(({ id }) => id);
    for (const { view } of protocol.gallery) if (view !== undefined) expect(figures).toContain(view);
    const paths = protocol.gallery.map(({ path }) => path);
    expect(new Set(paths).size).toBe(paths.length);
  });

  it('points a broken claim at events that have happened by then', () => {
    for (const { exposedBy } of protocol.flaws) {
      const { verdicts, trace } = galleryRun(`${protocol.id}/${exposedBy}`);
      for (const { claim, type, holds, at, events, message } of verdicts) {
        if (holds !== false) continue;
        expect(message, claim).not.toBe('');
        expect(at, claim).not.toBeNull();
        if (type === 'safety') expect(events, claim).not.toEqual([]);
        for (const event of events) expect(trace.at(event), claim).toBeLessThanOrEqual(at ?? 0);
      }
    }
  });
});
