import { advance, begin, type Options, type Pieces, type Simulation } from '../toolkit.ts';

const EVENTS_PER_YIELD = 256;

/** The whole run of a scenario with some options changed. */
export function* runWith(
  { scenario, protocol }: Pick<Simulation, 'scenario' | 'protocol'>,
  options: Options,
): Pieces<Simulation> {
  let run = begin({ ...scenario, options: { ...scenario.options, ...options } }, protocol);
  while (run.status === 'running') {
    run = advance(run, scenario.duration, EVENTS_PER_YIELD);
    yield;
  }
  return run;
}
