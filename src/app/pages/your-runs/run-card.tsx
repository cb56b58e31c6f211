/** The card for a saved run: thumbnail, title, date, edits, Rename and Delete. */

import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { LOCALE } from '#language';
import * as strings from '#strings/your-runs.ts';
import { listedTitle } from '../../../story/title.ts';
import controls from '../../../views/ui/controls.module.css';
import { useLoaded } from '../../base/browser/use-loaded.ts';
import { Button } from '../../base/controls/button.tsx';
import { readRun } from '../../document/saving/run-text.ts';
import type { SavedRun } from '../../document/saving/runs-database.ts';
import { RunThumbnail } from '../../player/picture/run-thumbnail.tsx';
import { editsOf } from './edits-of.ts';
import gallery from './gallery-page.module.css';
import styles from './yours-page.module.css';

interface RunCardProps {
  readonly run: SavedRun;
  readonly onRename: (title: string) => void;
  readonly onDelete: () => void;
}

export const DATE = new Intl.DateTimeFormat(LOCALE, { dateStyle: 'medium', timeStyle: 'short' });

export function RunCard({ run, onRename, onDelete }: RunCardProps) {
  const [renaming, setRenaming] = useState(false);
  const renameButton = useRef<HTMLButtonElement>(null);
  const frame = useRef<HTMLLIElement>(null);
  const { value: read } = useLoaded(() => readRun(run), { box: frame, input: run.text });
  const found = read?.ok ? read.value : undefined;
  // The record's title may be in another language, or from a version that kept an edited gallery run's.
  const name = found ? listedTitle(found.scenario, found.protocol) : run.title;
  const title = name || strings.untitled;
  const edits = useMemo(() => found && editsOf(found.scenario, found.protocol), [found]);
  const find = useCallback(() => found, [found]);
  const settle = (text: string) => {
    setRenaming(false);
    if (text !== name) onRename(text);
  };
  return (
    <li ref={frame} className={`${controls.card} ${gallery.card}`}>
      <a href={`#/yours/${run.id}`} className={styles.open}>
        <span className={controls.unseen}>{strings.open(title)}</span>
        <RunThumbnail find={find} />
        {!renaming && <strong aria-hidden="true">{title}</strong>}
      </a>
      {renaming && <NameField title={name} onSettle={settle} onLeave={() => renameButton.current?.focus()} />}
      <span>
        {read?.ok === false ? strings.textWithAnError : read !== undefined && `${read.value.protocol.title} · `}
        <time dateTime={new Date(run.edited).toISOString()}>{DATE.format(run.edited)}</time>
      </span>
      <code className={styles.edits} title={edits}>
        {edits}
      </code>
      <div className={controls.row}>
        <Button ref={renameButton} aria-label={strings.renameOf(title)} onClick={() => setRenaming(true)}>
          {strings.rename}
        </Button>
        <Button aria-label={strings.deleteOf(title)} onClick={onDelete}>
          {strings.deleteLabel}
        </Button>
      </div>
    </li>
  );
}

interface NameFieldProps {
  readonly title: string;
  readonly onSettle: (title: string) => void;
  /** Moves the focus away, which commits the name. */
  readonly onLeave: () => void;
}

function NameField({ title, onSettle, onLeave }: NameFieldProps) {
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => field.current?.select(), []);
  return (
    <input
      ref={field}
      className={controls.field}
      aria-label={strings.nameOfTheRun}
      maxLength={200}
      defaultValue={title}
      onBlur={(event) => onSettle(event.target.value.trim())}
      onKeyDown={(event) => {
        if (event.key === 'Escape') event.currentTarget.value = title;
        if (event.key !== 'Enter' && event.key !== 'Escape') return;
        event.preventDefault(); // otherwise the same key would press the button that gets the focus
        onLeave();
      }}
    />
  );
}
