/** The famous failures: the files `failures/ID.failure` beside a protocol's runs. */

import { present } from '../../core/base/assert.ts';
import { valueOrThrow } from '../../core/base/result.ts';
import { editText } from '../../core/scenario/text/edit-text.ts';
import { readRun, textWithRolesAndConditions } from '../../core/sim/define/runs.ts';
import type { GalleryRun } from '../../core/sim/protocol/presentation.ts';
import { FAILURE_KINDS, type Failure, parseFailure } from './failure.ts';

export interface OurFailure extends Failure {
  readonly id: string;
  /** The scenario file that `run` names; undefined: it names a gallery run. */
  readonly ownRun: GalleryRun | undefined;
}

const files: Readonly<Record<string, string>> = import.meta.glob('../../protocols/*/failures/*', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** Outages first; the stories of one topic stand together. */
export const ourFailures: readonly OurFailure[] = Object.entries(files)
  .filter(([file]) => file.endsWith('.failure'))
  .map(([file, text]) => read(file, text))
  .sort((a, b) => FAILURE_KINDS.indexOf(a.kind) - FAILURE_KINDS.indexOf(b.kind));

/** Reads what follows `#/failure/`: `ID`, or `ID/fixed` for the run with the fix. */
export function failureAt(path: string): { readonly failure: OurFailure | undefined; readonly isFixed: boolean } {
  const failure = ourFailures.find(({ id }) => path === id || path === `${id}/fixed`);
  return { failure, isFixed: path.endsWith('/fixed') };
}

/** The scenario texts without the fix and with it. `inGallery` is the run that the failure names, unless it has its own. */
export function textsOf({ run, ownRun, fix }: OurFailure, inGallery?: GalleryRun): readonly [string, string] {
  const source = present(ownRun ?? inGallery, `run ${run.name}`);
  const broken = edited(source.text, run.lines);
  const fixed = edited(broken, fix.lines);
  // Both runs get the same faults, and another protocol has other roles and kinds of message.
  const isSameProtocol = broken.split(/\s/, 1)[0] === fixed.split(/\s/, 1)[0];
  return isSameProtocol
    ? [textWithRolesAndConditions(source, broken), textWithRolesAndConditions(source, fixed)]
    : [broken, fixed];
}

function edited(text: string, lines: readonly string[]): string {
  const result = editText(text, lines);
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

function read(file: string, text: string): OurFailure {
  const [, folder, id = ''] = present(/^(.*)\/([^/]+)\.failure$/.exec(file), file);
  const failure = valueOrThrow(parseFailure(text), file);
  const own = files[`${folder}/${failure.run.name}`];
  return { ...failure, id, ownRun: own === undefined ? undefined : readRun(failure.run.name, own) };
}
