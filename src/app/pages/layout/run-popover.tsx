import { ShowsPress } from '../../document/session/use-selected.ts';
import { TargetPopover } from '../../player/popover/target-popover.tsx';
import { StartButton } from '../../tools/goals/start-button.tsx';

export function RunPopover() {
  return (
    <ShowsPress value>
      <TargetPopover forServer={<StartButton />} />
    </ShowsPress>
  );
}
