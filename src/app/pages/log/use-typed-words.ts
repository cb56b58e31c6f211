/** The words in the search field of a log without clocks. A long log is searched only when the typing pauses. */

import { useState } from 'react';
import { useTimeout } from '../../../views/ui/use-timeout.ts';
import { plainStore } from './current-log.ts';

/** More entries take longer to search than a key takes to press. */
const LONG_LOG = 20_000;
const PAUSE_MS = 250;

export function useTypedWords(searched: string, entries: number) {
  const [pending, setPending] = useState<string>();
  const flush = () => {
    if (pending !== undefined) plainStore.search({ words: pending });
    setPending(undefined);
  };
  useTimeout(pending !== undefined && PAUSE_MS, flush, [pending]);
  return {
    words: pending ?? searched,
    onChange: (words: string) => (entries > LONG_LOG ? setPending(words) : plainStore.search({ words })),
    onNext: (by: 1 | -1) => {
      flush();
      plainStore.step('matches', by);
    },
  };
}
