import { expect, it } from 'vitest';
import { scanned } from '../../../src/core/model/trace/scan.ts';
import { heightAt } from '../../../src/draw/scene/xy-chart/curves.ts';
import { scanCourses } from '../../../src/protocols/phi-accrual/figures/courses.ts';
import { galleryOf } from '../../support/gallery-run.ts';

it('draws φ between two checks as it was computed last', () => {
  const { trace, scenario } = galleryOf('phi-accrual').run('crash');
  const [
    {
      points = [],
      suspicions: [[suspectedAt]],
    },
  ] = scanned(scanCourses(scenario.processes, 'S2'), trace);
  expect(heightAt(points, suspectedAt - 1)).toBeLessThan(8);
  expect(heightAt(points, suspectedAt)).toBeGreaterThanOrEqual(8);
  expect(heightAt(points, suspectedAt + 20_000)).toBe(heightAt(points, suspectedAt));
});
