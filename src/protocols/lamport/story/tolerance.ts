import { stampReasons } from '../../common/stamped-tolerance.ts';
import type { Tolerance } from '../../toolkit.ts';
import * as strings from '../strings.ts';

export const tolerance: Tolerance = {
  despite: ['no-merge-on-receipt', 'forget-counter'],
  reasons: stampReasons({
    lost: strings.whyLost,
    late: strings.whyLate,
    copied: strings.whyCopied,
    forgets: 'forget-counter',
    lateUnless: ['no-merge-on-receipt'],
    copiedUnless: ['no-merge-on-receipt'],
  }),
};
