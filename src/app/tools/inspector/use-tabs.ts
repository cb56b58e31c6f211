/** The inspector's tabs for this run, and the one that is shown. */
import * as strings from '#strings/inspector.ts';
import * as workbench from '#strings/workbench.ts';
import { taskOf } from '../../../protocols/loading.ts';
import type { Choice } from '../../../views/ui/tabs.tsx';
import { useOpen } from '../../document/open/open.ts';
import { workOf } from '../../document/saving/edited.ts';
import { useHasHold, useSession } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { answersExercise } from '../exercises/answering.ts';

const TABS = [
  { id: 'state', title: strings.state },
  { id: 'claims', title: strings.claims },
  { id: 'events', title: strings.events },
  { id: 'scenario', title: strings.scenario },
];
const GUIDE = { id: 'guide', title: strings.guide };
const RULES = { id: 'rules', title: strings.rules };
const HAND = { id: 'hand', title: strings.byHand };
const STEP = { id: 'step', title: strings.step };
const CODE = { id: 'code', title: workbench.code };

export function useTabs(): { readonly tabs: readonly Choice<string>[]; readonly tab: string } {
  const chosen = useUi((state) => state.tab);
  const writing = useOpen((state) => state.isWriting);
  const learning = useOpen((state) => state.lesson !== undefined);
  const protocol = useSession((state) => state.simulation.protocol.id);
  const lineage = useSession((state) => state.lineage);
  const code = useSession((state) => state.simulation.scenario.code);
  const hasRules = useSession(
    ({ simulation: { protocol } }) => protocol.listing !== undefined || protocol.flaws.length > 0,
  );
  const hasHold = useHasHold();
  // An exercise opens on its task, even if the learner has deleted the task from the code.
  const hasTask = code && (taskOf({ protocol, code }) || answersExercise(workOf(lineage).id));
  // The step being written, the moves by hand, a lesson or a task take the place of the guide.
  const activities = [...(writing && !learning ? [STEP] : []), ...(hasHold ? [HAND] : [])];
  const first = activities.length > 0 || learning || hasTask ? activities : [GUIDE];
  const own = [...first, ...(code === undefined ? [] : [CODE])];
  const tabs = [...own, ...(hasRules ? [RULES] : []), ...TABS];
  return { tabs, tab: tabs.some(({ id }) => id === chosen) ? chosen : (own[0]?.id ?? 'claims') };
}
