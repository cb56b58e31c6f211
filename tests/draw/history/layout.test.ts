import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkHistory } from '../../../src/core/check/check-history.ts';
import type { Operation } from '../../../src/core/model/trace/trace-event.ts';
import { boxesIn, layoutOf, nearView, ticksOf } from '../../../src/draw/history/layout.ts';
import { historyArbitrary } from '../../support/history-arbitrary.ts';

describe('the lanes of a history', () => {
  it('hold every operation once, and no two share a place while rows are left', async () => {
    await fc.assert(
      fc.property(historyArbitrary({ most: 20, clients: 4 }), (operations) => {
        const { boxes, clients, rows } = layoutOf(operations);
        expect(boxes.map(({ index }) => index).sort((a, b) => a - b)).toEqual(operations.map((_, index) => index));
        for (const a of boxes) {
          expect(clients[a.lane]).toBe(a.operation.client);
          expect(a.row).toBeLessThan(rows[a.lane] ?? 0);
          const over = boxes.find(
            (b) => b !== a && b.lane === a.lane && b.row === a.row && b.from < a.to && a.from < b.to,
          );
          if (over !== undefined) expect(rows[a.lane]).toBe(4);
        }
      }),
      { numRuns: 300 },
    );
  });

  it('put ticks within the boxes and in order', async () => {
    await fc.assert(
      fc.property(historyArbitrary({ most: 12 }), (operations) => {
        const verdict = checkHistory(operations, { model: 'linearizable' });
        fc.pre(verdict.verdict === 'holds');
        const layout = layoutOf(operations);
        let last = Number.NEGATIVE_INFINITY;
        for (const { index, at } of ticksOf(verdict.order, operations, layout.end)) {
          const operation = operations[index] as Operation;
          expect(at).toBeGreaterThanOrEqual(Math.max(last, operation.invoke));
          expect(at).toBeLessThanOrEqual(operation.return ?? layout.end);
          last = at;
        }
      }),
      { numRuns: 300 },
    );
  });

  it('keep the ticks of operations apart that begin and end together', () => {
    const operations = ['A', 'B', 'C'].map(
      (client): Operation => ({ client, op: 'read', key: 'x', invoke: 0, return: 40, result: null, status: 'ok' }),
    );
    const { order } = checkHistory(operations, { model: 'linearizable' });
    expect(ticksOf(order, operations, 41).map(({ at }) => at)).toEqual([10, 20, 30]);
  });

  it('show only what lies in view', () => {
    const at = (invoke: number): Operation => ({
      ...{ client: 'C1', op: 'read', key: 'x', invoke, return: invoke + 5, result: null, status: 'ok' },
    });
    const layout = layoutOf([at(0), at(10), at(20), at(30)]);
    expect(boxesIn(layout, 12, 22, 10, new Set()).map(({ index }) => index)).toEqual([1, 2]);
    expect(layoutOf([]).boxes).toEqual([]);
  });

  it('leave out unanswered operations that lie under another, unless they are of the conflict', () => {
    const open = (invoke: number): Operation => ({
      ...{ client: 'C1', op: 'read', key: 'x', invoke, return: null, result: null, status: 'unknown' },
    });
    const layout = layoutOf(Array.from({ length: 100 }, (_, index) => open(index)));
    const seen = boxesIn(layout, 90.5, 92.5, 500, new Set([7])).map(({ index }) => index);
    expect(seen).toEqual([0, 1, 2, 7, 90, 91, 92]);
  });
});

describe('a box that reaches far out of the view', () => {
  const view = { left: 20_000, width: 800 };

  it('is drawn only near it, with its dashes where they were', () => {
    const [left, right] = nearView(3, 42_003, view);
    expect(left).toBeLessThan(view.left - 300);
    expect(right).toBeGreaterThan(view.left + view.width + 300);
    expect(right - left).toBeLessThan(3 * view.width);
    // Patterns are 7 and 5 px long.
    expect([(left - 3) % 35, (42_003 - right) % 35]).toEqual([0, 0]);
  });

  it('keeps an end that is in sight', () => {
    expect(nearView(20_100, 20_130, view)).toEqual([20_100, 20_130]);
    expect(nearView(20_100, 90_000, view)[0]).toBe(20_100);
  });
});
