import { stampReasons } from '../../common/stamped-tolerance.ts';
import type { Tolerance } from '../../toolkit.ts';

export const tolerance: Tolerance = {
  despite: ['no-increment-on-receipt', 'forget-vector'],
  reasons: stampReasons({
    lost: 'A vector counts only the events that its process has heard of, so a lost message makes no vector wrong.',
    late: 'A receive takes the larger of each counter, so a late message can add news but never erase any.',
    copied: 'The copy brings no news, so its receiver only adds 1 to its own counter.',
    forgets: 'forget-vector',
    lateUnless: [],
    // These flaws make the copy count for nothing, or for news after a restart.
    copiedUnless: ['no-increment-on-receipt', 'forget-vector'],
  }),
};
