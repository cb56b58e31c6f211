/** A run that was opened from a plot, and the way back. */

import { create } from 'zustand';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Lineage } from '../../../store/lineage.ts';
import { useSession } from '../../document/session/session.ts';

interface OpenedDot {
  readonly lineage?: Lineage;
  /** What the plot has measured in it. */
  readonly words?: string;
  readonly scenario?: Scenario;
  readonly goBack?: () => void;
}

export const useOpenedDot = create<OpenedDot>(() => ({}));

/** undefined: the open run is not from a plot. */
export function useBackToPlot(): (() => void) | undefined {
  const { lineage, goBack } = useOpenedDot();
  return useSession((state) => (state.lineage === lineage ? goBack : undefined));
}
