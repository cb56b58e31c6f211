/** Says why a lost mark names no event, if its query has a mistake. */

import type { Mark } from '../../../core/model/mark.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { mistakeIn } from '../../../story/marks/mark-warnings.ts';
import { InputWarning } from '../../../views/ui/input-warning.tsx';

export function Mistake({ mark, run }: { readonly mark: Mark; readonly run: Simulation }) {
  return <InputWarning text={useTask([mark, run], mistakeIn).last?.value} />;
}
