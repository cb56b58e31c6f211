/** What each run of the gallery says must be seen in its trace. */

import { describe, expect, it } from 'vitest';
import { scanned } from '../../../src/core/model/trace/scan.ts';
import type { Simulation } from '../../../src/core/sim/engine/simulation.ts';
import { type Row, scanWaterfall } from '../../../src/protocols/head-of-line-blocking/story/waterfall.ts';
import { galleryOf } from '../../support/gallery-run.ts';
import { brokenClaims } from '../../support/run-queries.ts';

const { run, edited } = galleryOf('head-of-line-blocking');

function pageOf({ trace }: Simulation) {
  const page = scanned(scanWaterfall(), trace);
  if (page === undefined) throw new Error('no page');
  return page;
}

/** Resources with a packet that had to wait: for another resource's, for one of their own. */
const blocked = (simulation: Simulation) => waitingFor(simulation, (other, own) => other !== own);
const waitsOwn = (simulation: Simulation) => waitingFor(simulation, (other, own) => other === own);
function waitingFor(simulation: Simulation, fits: (other: number, own: number) => boolean): readonly number[] {
  return pageOf(simulation)
    .rows.filter(({ resource, packets }) =>
      packets.some(({ waitsFor }) => waitsFor !== null && fits(waitsFor, resource)),
    )
    .map(({ resource }) => resource);
}
const queued = (simulation: Simulation) =>
  pageOf(simulation)
    .rows.filter(({ requested, discovered }) => (requested ?? 9e9) > discovered)
    .map(({ resource }) => resource);
const isLoaded = (simulation: Simulation) => pageOf(simulation).until !== null;
const seen = ({ matches }: Simulation) => matches.map(({ situation }) => situation);

/** How long packets of a resource waited for one of another resource, µs, each moment counted once. */
function blockedFor({ resource, packets }: Row, now: number): number {
  let end = 0;
  let sum = 0;
  for (const { at, used, waitsFor } of packets) {
    if (waitsFor === null || waitsFor === resource) continue;
    const to = used ?? now;
    sum += Math.max(0, to - Math.max(at, end));
    end = Math.max(end, to);
  }
  return sum;
}

describe('one lost packet', () => {
  it('blocks one resource of HTTP/1.1 and HTTP/3, and all of HTTP/2', () => {
    const simulation = run('one-lost-packet');
    const waiting = ['C1', 'C2', 'C3'].map((client) => {
      const { rows = [], until } = scanned(scanWaterfall(client), simulation.trace) ?? {};
      expect(until).toBeGreaterThan(500_000);
      return rows.filter(({ packets }) => packets.some(({ waitsFor }) => waitsFor !== null)).length;
    });
    expect(waiting).toEqual([1, 8, 1]);
  });

  it('over HTTP/1.1 holds up its own connection, and two resources wait for one', () => {
    const simulation = run('http1');
    expect(isLoaded(simulation)).toBe(true);
    expect(queued(simulation)).toEqual([7, 8]);
    expect(blocked(simulation)).toEqual([]);
    expect(waitsOwn(simulation)).toHaveLength(1);
    expect(queued(edited('http1', ['version=http1', 'version=http1 connections=1']))).toEqual([2, 3, 4, 5, 6, 7, 8]);
  });

  it('over HTTP/2 holds up everything that comes behind it', () => {
    const simulation = run('http2');
    expect(isLoaded(simulation)).toBe(true);
    expect(queued(simulation)).toEqual([]);
    expect(blocked(simulation).length).toBeGreaterThanOrEqual(6);
    expect(seen(simulation)).toContain('blocked');
    expect(brokenClaims(simulation)).toEqual([]);
  });

  it('over HTTP/3 holds up its own stream', () => {
    const simulation = run('http3');
    expect(isLoaded(simulation)).toBe(true);
    expect(blocked(simulation)).toEqual([]);
    expect(waitsOwn(simulation)).toHaveLength(1);
    expect(seen(simulation)).not.toContain('blocked');
    expect(waitsOwn(edited('http3', ['@0s', '@0s drop S1-C1.25\n@0s']))).toEqual([2, 3]);
  });
});

describe('without loss, and with much', () => {
  it('nothing waits where nothing is lost', () => {
    const simulation = run('no-loss');
    expect([...blocked(simulation), ...waitsOwn(simulation), ...queued(simulation)]).toEqual([]);
    expect(isLoaded(simulation)).toBe(true);
    expect(queued(edited('no-loss', ['set', 'set version=http1']))).toEqual([7, 8]);
  });

  it('a lossy line blocks nearly everything over one ordered connection, and nothing across streams', () => {
    const simulation = run('lossy');
    const [second, third] = ['C1', 'C2'].map((client) => scanned(scanWaterfall(client), simulation.trace));
    const total = (rows: readonly Row[] = []) => rows.reduce((sum, row) => sum + blockedFor(row, 9e9), 0);
    expect(total(second?.rows)).toBeGreaterThan(300_000);
    expect(total(third?.rows)).toBe(0);
    expect([second?.until, third?.until]).not.toContain(null);
  });
});

describe('rules left out', () => {
  it('what is delivered as it comes is out of order', () => {
    const simulation = run('deliver-out-of-order');
    expect(brokenClaims(simulation)).toEqual(['in-order']);
    expect(brokenClaims(edited('deliver-out-of-order', ['set', 'set version=http3']))).toEqual(['in-order']);
    expect(brokenClaims(edited('deliver-out-of-order', ['\nbreak deliver-out-of-order', '']))).toEqual([]);
  });

  it('what is counted twice is complete too early', () => {
    const simulation = run('no-de-duplication');
    expect(brokenClaims(simulation).sort()).toEqual(['in-order', 'whole']);
    const mended = edited('no-de-duplication', ['\nbreak no-de-duplication', '']);
    expect(brokenClaims(mended)).toEqual([]);
    expect(isLoaded(mended)).toBe(true);
  });

  it('what is not sent again never comes', () => {
    const simulation = run('no-retransmission');
    expect(brokenClaims(simulation)).toEqual(['page-loads']);
    expect(simulation.trace.operations.map(({ status }) => status)).toEqual(['fail']);
    const third = edited('no-retransmission', ['set', 'set version=http3']);
    expect(pageOf(third).rows.filter(({ complete }) => complete === null)).toHaveLength(1);
    expect(brokenClaims(edited('no-retransmission', ['\nbreak no-retransmission', '']))).toEqual([]);
  });
});
