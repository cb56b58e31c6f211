/** Resolves option values from defaults and scenario settings. */

import type { Options, OptionValue, ProcessId } from '../../model/scenario.ts';
import type { ProtocolRuntime } from '../protocol/runtime.ts';

/** The value of every option of `protocol`. With `process`, includes that process's overrides. */
export function resolveOptions(
  protocol: Pick<ProtocolRuntime, 'options'>,
  scenario: { readonly options: Options; readonly processOptions: Readonly<Record<ProcessId, Options>> },
  process?: ProcessId,
): Readonly<Record<string, OptionValue>> {
  const overrides = process === undefined ? {} : (scenario.processOptions[process] ?? {});
  const values: Record<string, OptionValue> = {};
  for (const { id, fallback } of protocol.options) values[id] = overrides[id] ?? scenario.options[id] ?? fallback;
  return values;
}
