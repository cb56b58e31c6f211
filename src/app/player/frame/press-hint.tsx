/** Says that the picture can be pressed. */

import * as strings from '#strings/controls.ts';
import { useMediaQuery } from '../../base/browser/use-media-query.ts';
import { useSession } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';

/** `canCompare`: a timeline is in view. */
export function PressHint({ canCompare }: { readonly canCompare: boolean }) {
  const defaultClock = useSession(({ simulation }) => simulation.protocol.logicalClock);
  const hasStamps = useUi(({ clocks = defaultClock }) => clocks !== undefined && clocks !== 'none');
  const isTouch = useMediaQuery('(pointer: coarse)');
  if (!canCompare) return strings.howToPress;
  if (hasStamps) return strings.howToCompareStamps;
  return isTouch ? strings.howToCompareByTouch : strings.howToCompare;
}
