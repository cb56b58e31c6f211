import { checkEcho } from '../../../core/check/echo.ts';
import { canonicalText } from '../exact-json.ts';
import { ANYTHING, exchange } from './answers.ts';
import { findingOf, recorded } from './checking.ts';
import type { Workload } from './workload.ts';

export const echo: Workload = {
  load: (_, random) => () => ({ f: 'echo', value: `Please echo ${Math.floor(random() * 128)}` }),
  move: ({ value }, [answer], memory) => exchange({ type: 'echo', echo: value }, answer, memory, ['echo', ANYTHING]),
  check(history) {
    const operations = history.map((one) =>
      recorded(one, { op: 'echo', value: canonicalText(one.value), result: canonicalText(one.result) }),
    );
    return findingOf(checkEcho(operations));
  },
};
