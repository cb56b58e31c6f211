import { useEffect } from 'react';
import { prepareAnswer } from '../../player/background/use-answer.ts';
import { TargetPopover } from '../../player/popover/target-popover.tsx';
import { StartButton } from '../../tools/goals/start-button.tsx';

export function RunPopover() {
  useEffect(() => {
    const controller = new AbortController();
    // Time stands still while the menu is open. A failure is left to the edit, which needs the same files.
    void Promise.allSettled([prepareAnswer(controller.signal), import('../../player/effects/after-edit.ts')]);
    return () => controller.abort();
  }, []);
  return <TargetPopover forServer={<StartButton />} />;
}
