/** Runs a test on the virtual clock. The same settings and program give the same tape. */
import type { Micros } from '../../core/model/scenario.ts';
import { Cluster, type RunOptions } from './cluster.ts';
import type { StartProgram } from './program.ts';
import { resultOf, type TestResult } from './result.ts';
import type { TestSettings } from './settings.ts';

const PROGRESS_INTERVAL: Micros = 100_000;

/** The settings must pass `settingsProblem`. */
export function runVirtual(settings: TestSettings, start: StartProgram, options: RunOptions = {}): TestResult {
  const cluster = new Cluster(settings, start, options);
  for (let at = 0; cluster.advance(at) !== undefined; at += PROGRESS_INTERVAL) cluster.reportProgress(at);
  return resultOf(cluster.tape());
}
