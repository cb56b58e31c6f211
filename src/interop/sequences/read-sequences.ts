import { fail, type Result } from '../../core/base/result.ts';
import { findSequences } from './find-sequences.ts';
import { readMermaid } from './mermaid/read-mermaid.ts';
import { readPlantUml } from './plantuml/read-plantuml.ts';
import type { Sequence } from './sequence.ts';

/** A long specification with all its diagrams is smaller. */
export const MAX_SEQUENCE_BYTES = 1_000_000;

/** One result for each sequence diagram of a file. A file that is too large gives a single failure. */
export function readSequences(text: string): readonly Result<Sequence, string>[] {
  // A character takes at least one byte.
  if (text.length > MAX_SEQUENCE_BYTES)
    return [
      fail(`the file is larger than ${MAX_SEQUENCE_BYTES / 1_000_000} MB: copy the diagram into a file of its own`),
    ];
  return findSequences(text).map((source) =>
    source.language === 'Mermaid' ? readMermaid(source) : readPlantUml(source),
  );
}
