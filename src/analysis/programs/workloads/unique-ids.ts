import { checkUniqueIds } from '../../../core/check/unique-ids.ts';
import { canonicalText } from '../exact-json.ts';
import { ANYTHING, exchange } from './answers.ts';
import { findingOf, recorded } from './checking.ts';
import type { Workload } from './workload.ts';

export const uniqueIds: Workload = {
  load: () => () => ({ f: 'generate', value: null }),
  move: (_, [answer], memory) => exchange({ type: 'generate' }, answer, memory, ['id', ANYTHING]),
  check: (history) =>
    findingOf(
      checkUniqueIds(history.map((one) => recorded(one, { op: 'generate', result: canonicalText(one.result) }))),
    ),
};
