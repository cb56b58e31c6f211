/** The faults that a test can have. Clock faults and moves by hand are not among them. */
import * as v from 'valibot';
import type { Fault } from '../../core/model/scenario.ts';
import { endOf } from '../../core/sim/engine/script.ts';
import { hasStaged } from '../../core/sim/staging/written.ts';
import { MAX_DURATION, MAX_FAULTS } from './limits.ts';
import { SERVICE_NAMES } from './services/services.ts';
import { clientsOf, nodesOf, type TestSettings } from './settings.ts';

export const TIME_SCHEMA = v.pipe(
  v.number(),
  v.integer(),
  v.minValue(0),
  v.maxValue(MAX_DURATION, `a test ends after ${MAX_DURATION / 1_000_000} s at the latest`),
);
export const DELAY_SCHEMA = v.pipe(
  v.strictTuple([TIME_SCHEMA, TIME_SCHEMA]),
  v.check(([low, high]) => low <= high, 'a range of delays ends before it begins'),
);

export function isCut({ kind }: Fault): boolean {
  return kind === 'partition' || kind === 'cut' || kind === 'isolate';
}

/** Why a test cannot have these faults; undefined if it can. */
export function faultsProblem(settings: TestSettings, faults: readonly Fault[]): string | undefined {
  if (hasStaged({ faults, workload: [] })) return 'a test cannot have faults by role, condition or kind of message';
  return v.safeParse(faultsSchema(settings), faults, { abortEarly: true }).issues?.[0].message;
}

export function faultsSchema(settings: TestSettings): v.GenericSchema<unknown, Fault[]> {
  const names = [...nodesOf(settings), ...SERVICE_NAMES, ...clientsOf(settings)];
  const node = v.picklist(nodesOf(settings), ({ received }) => `${received} is not a node of this test`);
  const process = v.picklist([...names, '*'], ({ received }) => `${received} is not a process of this test`);
  const lasting = { at: TIME_SCHEMA, until: v.exactOptional(TIME_SCHEMA) };
  const link = { from: process, to: process, bothWays: v.boolean(), ...lasting };
  const chance = v.exactOptional(v.pipe(v.number(), v.minValue(0), v.maxValue(1)));
  const aimed = { at: TIME_SCHEMA, message: v.pipe(v.string(), v.regex(/^[a-z\d-]{5,15}\.\d{1,7}$/)) };
  const copy = v.exactOptional(v.pipe(v.number(), v.integer()));
  const groups = v.pipe(
    v.array(v.array(process)),
    v.check((all) => all.length + all.flat().length <= 2 * names.length, 'a partition names too many processes'),
  );
  const fault: v.GenericSchema<unknown, Fault> = v.variant(
    'kind',
    [
      v.object({ kind: v.literal('partition'), groups, ...lasting }),
      v.object({ kind: v.literal('cut'), ...link }),
      v.object({ kind: v.literal('isolate'), process: node, ...lasting }),
      v.object({ kind: v.picklist(['crash', 'pause']), process: node, ...lasting }),
      v.object({ kind: v.literal('restart'), process: node, at: TIME_SCHEMA }),
      v.object({
        kind: v.literal('degrade'),
        ...link,
        loss: chance,
        duplicate: chance,
        delay: v.exactOptional(DELAY_SCHEMA),
      }),
      v.object({ kind: v.literal('drop'), ...aimed, copy }),
      v.object({ kind: v.literal('duplicate'), ...aimed }),
      v.object({ kind: v.literal('delay'), ...aimed, by: TIME_SCHEMA, copy }),
    ],
    ({ received }) => `the test of a program cannot have the fault ${received}`,
  );
  return v.pipe(
    v.array(fault),
    v.maxLength(MAX_FAULTS, `a test can have at most ${MAX_FAULTS} faults`),
    v.check((all) => all.every((one) => (endOf(one) ?? one.at) >= one.at), 'a fault ends before it begins'),
  );
}
