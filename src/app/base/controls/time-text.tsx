/** The time at the playhead, in seconds. */
import { timeText } from '../../../core/base/words.ts';
import { type Playhead, useStepwiseMotion, write } from '../../../views/ui/motion.ts';

interface TimeTextProps {
  readonly playhead: Playhead;
  readonly className: string | undefined;
}

export function TimeText({ playhead, className }: TimeTextProps) {
  const text = useStepwiseMotion<HTMLSpanElement>(playhead, (mark, at) => {
    write(mark, timeText(at));
  });
  return (
    <span ref={text} data-testid="time" className={className}>
      {timeText(playhead.now())}
    </span>
  );
}
