import { useEffect } from 'react';
import { TargetPopover } from '../../player/popover/target-popover.tsx';
import { StartButton } from '../../tools/goals/start-button.tsx';

export function RunPopover() {
  useEffect(() => {
    const controller = new AbortController();
    // A failure is left to the answer, which needs the same files.
    import('../../player/effects/prepare-answer.ts')
      .then(({ prepareAnswer }) => prepareAnswer(controller.signal))
      .catch(() => {});
    return () => controller.abort();
  }, []);
  return <TargetPopover forServer={<StartButton />} />;
}
