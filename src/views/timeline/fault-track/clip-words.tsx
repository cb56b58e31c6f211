/** A fault clip's label: its text, its first clause or an icon, whichever fits. The tooltip always has the full text. */

import type { Fault } from '../../../core/model/scenario.ts';
import { FONTS, textWidth } from '../../../draw/text.ts';
import { type FaultLabel, isAction } from '../../../draw/timeline/faults/fault-label.ts';
import type { PromptTitle } from '../../../story/prompt-titles.ts';
import { FaultSign } from './fault-sign.tsx';
import styles from './fault-track.module.css';

/** The label's largest font in the style sheet, and its padding with the borders, px. */
const WORDS = { font: { ...FONTS.strong, size: 13 }, padding: 19 } as const;
/** The icon's size, and the minimum width for showing it, px. */
const SIGN = { size: 12, least: 15 } as const;
/** Clips below this height have no text or icon, px. */
const LEAST_HEIGHT = 14;
const LATER_CLAUSES = /([,:] |[，：]).*/;

interface ClipWordsProps {
  readonly fault: Fault;
  readonly instant: boolean;
  readonly promptTitle: PromptTitle;
  readonly label: FaultLabel;
  readonly effect: string | undefined;
  readonly room: number;
  readonly height: number;
}

export function ClipWords({ fault, instant, promptTitle, label, effect, room, height }: ClipWordsProps) {
  if (height < LEAST_HEIGHT) return null;
  const whole = label(fault);
  const fits = (text: string) => textWidth(text, WORDS.font) + WORDS.padding <= room;
  // The lanes already show an action's effect, so a shortened label would add nothing.
  if (isAction(fault, promptTitle) && !fits(whole)) return null;
  const words = [whole, whole.replace(LATER_CLAUSES, '')].find(fits);
  if (words !== undefined)
    return (
      <span className={styles.clipWords} style={instant ? { maxWidth: room } : undefined}>
        {words}
        {effect && fits(`${words} → ${effect}`) && <span className={styles.clipEffect}>{` → ${effect}`}</span>}
      </span>
    );
  if (room < SIGN.least) return null;
  return (
    <span className={styles.clipSign} style={{ width: room }}>
      <FaultSign kind={fault.kind} size={SIGN.size} />
    </span>
  );
}
