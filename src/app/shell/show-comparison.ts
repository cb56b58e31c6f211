/** When two events are selected for comparison, shows the Events tab, which explains the sentence's verdict. */

import { session } from '../document/session/session.ts';
import { useUi } from '../document/session/ui.ts';

/** The returned function stops that. */
export function showComparisons(): () => void {
  return session.subscribe(({ selection }, { selection: before }) => {
    if (selection === before || selection?.kind !== 'event' || selection.other === undefined) return;
    useUi.setState({ tab: 'events', popover: undefined });
    session.tell(undefined);
  });
}
