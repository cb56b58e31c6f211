import { lazy } from '../../../views/ui/lazy.tsx';
import { ShowsPress } from '../../document/session/use-selected.ts';
import { TargetPopover } from '../../player/popover/target-popover.tsx';

const StartButton = lazy(async () => (await import('../../tools/goals/start-button.tsx')).StartButton);

export function RunPopover() {
  return (
    <ShowsPress value>
      <TargetPopover forServer={<StartButton />} />
    </ShowsPress>
  );
}
