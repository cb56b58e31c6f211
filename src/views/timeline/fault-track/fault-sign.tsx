/** An icon for each kind of fault, for clips that are too narrow for text. */
import {
  AlarmClock,
  AlarmClockOff,
  ClockArrowUp,
  CloudLightning,
  Copy,
  Drama,
  Eraser,
  Gauge,
  Hand,
  Hourglass,
  type LucideIcon,
  MailCheck,
  MailX,
  Pause,
  RotateCcw,
  Scissors,
  Snail,
  Split,
  Unplug,
  Zap,
} from 'lucide-react';
import type { FaultKind } from '../../../core/model/scenario.ts';

const SIGNS: Readonly<Record<FaultKind, LucideIcon>> = {
  cut: Scissors,
  partition: Split,
  isolate: Unplug,
  degrade: CloudLightning,
  drop: MailX,
  duplicate: Copy,
  delay: Hourglass,
  pause: Pause,
  slow: Snail,
  crash: Zap,
  restart: RotateCcw,
  wipe: Eraser,
  trigger: AlarmClock,
  snooze: AlarmClockOff,
  skew: ClockArrowUp,
  drift: Gauge,
  corrupt: Drama,
  hold: Hand,
  deliver: MailCheck,
  lose: MailX,
};

export function FaultSign({ kind, size }: { readonly kind: FaultKind; readonly size: number }) {
  const Sign = SIGNS[kind];
  return <Sign size={size} strokeWidth={2.4} aria-hidden="true" />;
}
