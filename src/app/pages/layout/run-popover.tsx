import { TargetPopover } from '../../player/popover/target-popover.tsx';
import { StartButton } from '../../tools/goals/start-button.tsx';

export function RunPopover() {
  return <TargetPopover forServer={<StartButton />} />;
}
