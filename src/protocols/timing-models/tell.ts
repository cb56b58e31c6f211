/** The sentence of the moment: how long S1 waits, whom it suspects, and whether it is right. */

import { inMs } from '../../base/words.ts';
import { stateOf, type TraceEvent, type World } from '../../sim/define.ts';
import { stepOf } from './messages.ts';
import { timingProcess } from './process.ts';

export function tell(event: TraceEvent, world: () => World): string | undefined {
  if (event.kind === 'resume') return ofPause(event.process, world());
  const step = stepOf(event);
  if (step === undefined) return undefined;
  const { process: asker, detail } = step;
  const { process } = detail;
  switch (step.name) {
    case 'ask':
      return detail.request === 1 ? `${asker} asks ${process}, and asks again after each reply.` : undefined;
    case 'suspect':
      return `No reply within ${inMs(step.detail.timeout, 0)}: ${asker} suspects ${process}. ${truthAbout(process, world())}`;
    case 'trust':
      return `The reply of ${process} was only late. ${asker} trusts ${process} again.`;
  }
}

function ofPause(process: string | undefined, { processes }: World): string | undefined {
  const [asker] = processes;
  const suspects = asker && stateOf(timingProcess, asker.snapshot)?.suspects;
  if (asker === undefined || process === asker.id || suspects) return undefined;
  return `${process} was paused, but too briefly for ${asker.id} to suspect it.`;
}

function truthAbout(process: string, { processes }: World): string {
  const status = processes.find(({ id }) => id === process)?.status;
  if (status === 'crashed') return `That is right: ${process} has crashed.`;
  return status === 'paused' ? `That is wrong: ${process} is only paused.` : `That is wrong: ${process} is up.`;
}
