/** Which of a module's kinds a process runs. */
import { allOf, fail, ok, type Result } from '../../core/base/result.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import type { Failure } from '../shared/calls.ts';
import type { Sandbox } from './sandbox.ts';
import type { CodeModule, Kind } from './validate-module.ts';

/** It fails if the module's `kindOf` throws, or names no kind. */
export function kindOf({ kinds }: CodeModule, sandbox: Sandbox, id: ProcessId): Result<Kind, Failure> {
  const name = kinds[0].name === '' ? ok('') : sandbox.kindOf(id);
  if (!name.ok) return fail({ ...name.error, message: `kindOf("${id}"): ${name.error.message}` });
  return ok(kinds.find((kind) => kind.name === name.value) ?? kinds[0]);
}

/** The kind of each process, or the first failure. */
export function kindsOf(
  module: CodeModule,
  sandbox: Sandbox,
  processes: readonly ProcessId[],
): Result<readonly Kind[], Failure> {
  return allOf(processes.map((id) => kindOf(module, sandbox, id)));
}
