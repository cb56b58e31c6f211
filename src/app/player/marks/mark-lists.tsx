/** The notes, names and strokes of a moment, and the marks that have lost their events. */

import { Trash2 } from 'lucide-react';
import * as strings from '#strings/marks.ts';
import type { Mark } from '../../../core/model/mark.ts';
import { MAX_MARK_LENGTHS } from '../../../core/scenario/limits.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { lostMarks } from '../../../story/marks/placed-marks.ts';
import type { Moment } from '../../../story/moments/moment-type.ts';
import { extra } from '../../../views/ui/lazy.tsx';
import { Button, IconButton } from '../../base/controls/button.tsx';
import { moveMark, replaceMark } from './mark-actions.ts';
import { KIND_TITLES, targetTitle } from './mark-words.ts';
import styles from './marks.module.css';
import { WordsField } from './words-field.tsx';

const Mistake = extra(async () => (await import('./mistake.tsx')).Mistake);

interface ListProps {
  readonly run: Simulation;
  readonly moment: Moment | undefined;
}

export function PinnedMarks({ run, moment }: ListProps) {
  const marks = (moment?.marks ?? []).filter(({ isOwn }) => isOwn);
  return marks.map(({ kind, text, written, event, on = event }, index) => {
    if (kind !== 'note' && kind !== 'name' && kind !== 'pen') return null;
    const label = [KIND_TITLES[kind], on === undefined ? [] : targetTitle(run, on)].flat().join(': ');
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: two marks may be equal
      <div key={index} className={styles.line}>
        {kind === 'pen' ? (
          <p>{label}</p>
        ) : (
          <WordsField
            label={label}
            value={text}
            maxLength={MAX_MARK_LENGTHS[kind]}
            onSave={(typed) => replaceMark(written, typed === '' ? undefined : { ...written, text: typed })}
          />
        )}
        <DeleteButton mark={written} what={label} />
      </div>
    );
  });
}

export function LostMarks({ run, moment }: ListProps) {
  const lost = lostMarks(run);
  if (lost.length === 0) return null;
  return (
    <section className={styles.lost}>
      <p>{strings.lostExplained}</p>
      {lost.map((mark, index) => {
        const words = mark.kind === 'pen' || mark.kind === 'place' ? undefined : mark.text;
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: two marks may be equal
          <div key={index} className={styles.line}>
            <p title={mark.at}>
              <strong>{KIND_TITLES[mark.kind]}</strong> {words ?? <code>{mark.at}</code>}{' '}
              <Mistake mark={mark} run={run} />
            </p>
            {words !== undefined && <Button onClick={() => moveMark(mark, moment)}>{strings.moveHere}</Button>}
            <DeleteButton mark={mark} what={words ?? KIND_TITLES[mark.kind]} />
          </div>
        );
      })}
    </section>
  );
}

function DeleteButton({ mark, what }: { readonly mark: Mark; readonly what: string }) {
  return <IconButton Icon={Trash2} size={14} name={strings.deleteMark(what)} onClick={() => replaceMark(mark)} />;
}
