/** The "Your runs" page: opens, renames, deletes, exports and imports the runs saved in this browser. */

import { type RefObject, useEffect, useRef, useState } from 'react';
import * as strings from '#strings/your-runs.ts';
import type { Result } from '../../../core/base/result.ts';
import { sourceOf } from '../../../core/sim/staging/written.ts';
import { isLesson } from '../../../teach/lesson/is-lesson.ts';
import controls from '../../../views/ui/controls.module.css';
import { useListener } from '../../../views/ui/use-listener.ts';
import { addDraft, allDrafts, isDraftStored } from '../../base/browser/drafts.ts';
import { askToPersist } from '../../base/browser/persist.ts';
import { Button } from '../../base/controls/button.tsx';
import { FilePicker } from '../../base/controls/file-picker.tsx';
import { flushUnsavedRuns, saveAgain } from '../../document/saving/autosave.ts';
import { renameRun } from '../../document/saving/rename-run.ts';
import {
  addRuns,
  allRuns,
  deleteRun,
  type SavedRun,
  saveRunRecord,
  tryToRead,
} from '../../document/saving/runs-database.ts';
import { useSession } from '../../document/session/session.ts';
import { addOwnMaps, isSaved, ownMapIds } from '../courses/own-maps.ts';
import { NotPersistent } from '../layout/not-persistent.tsx';
import { addProgress, allProgress } from './all-progress.ts';
import { DraftList } from './draft-list.tsx';
import { exportAll } from './export-all.ts';
import gallery from './gallery-page.module.css';
import { OtherWork } from './other-work.tsx';
import { OwnLessonCard } from './own-lesson-card.tsx';
import { RunCard } from './run-card.tsx';
import { readRunsFile, type SavedWork } from './runs-file.ts';
import styles from './yours-page.module.css';

/** So many cards are drawn at first, and added at a time. It fills whole rows of up to six. */
const CARDS = 60;

interface Status {
  readonly text: string;
  /** The last deleted run, for Undo. */
  readonly deleted?: SavedRun;
}

export function YoursPage() {
  const [read, setRead] = useState<Result<readonly SavedRun[], string>>();
  const [status, setStatus] = useState<Status>();
  const heading = useRef<HTMLHeadingElement>(null);
  const scenario = useSession((state) => sourceOf(state.simulation.scenario));
  // Reload the list after each edit, because the current run can be renamed here, and the rename undone.
  // biome-ignore lint/correctness/useExhaustiveDependencies: see above
  useEffect(() => void readAll().then(setRead), [scenario]);
  // Another tab may have saved runs meanwhile.
  useListener('focus', () => void readAll().then(setRead));
  if (read === undefined) return null;
  const runs = read.ok ? read.value : [];
  const act = async (change: () => Promise<Status | undefined>) => {
    try {
      setStatus(await change());
      setRead(await tryToRead(allRuns));
    } catch {
      setStatus({ ...status, text: strings.thisBrowsersStorageIsFull });
    }
  };
  const remove = (run: SavedRun) =>
    act(async () => {
      await deleteRun(run.id);
      await saveAgain();
      heading.current?.focus();
      return { text: strings.deleted(run.title || strings.untitled), deleted: run };
    });
  const restore = (run: SavedRun) =>
    act(async () => {
      await saveRunRecord(run, 0);
      heading.current?.focus();
      return { text: strings.restored(run.title || strings.untitled) };
    });
  const rename = (run: SavedRun, title: string) => act(async () => void (await renameRun(run.id, title)));
  const take = (files: readonly File[]) => act(async () => ({ text: await importFiles(files) }));
  return (
    <main
      className={controls.page}
      onDrop={(event) => {
        event.preventDefault();
        void take([...event.dataTransfer.files]);
      }}
    >
      <Top heading={heading} canExport={read.ok} onFiles={take} />
      <p className={controls.hint}>
        {strings.eachRunThatYouEdit} {strings.exportHasProgress}
      </p>
      {hasWork(runs) && <NotPersistent />}
      <p className={styles.said} role="status">
        {status?.text}{' '}
        {status?.deleted !== undefined && (
          <Button onClick={() => status.deleted && restore(status.deleted)}>{strings.undo}</Button>
        )}
      </p>
      <DraftList />
      <OtherWork />
      {read.ok ? (
        <Runs runs={runs} onRename={rename} onDelete={remove} />
      ) : (
        <Unreadable onRetry={() => void readAll().then(setRead)} />
      )}
    </main>
  );
}

function Unreadable({ onRetry }: { readonly onRetry: () => void }) {
  return (
    <p className={styles.empty} role="alert">
      {strings.yourRunsCannotBeRead} <Button onClick={onRetry}>{strings.tryAgain}</Button>
    </p>
  );
}

interface RunsProps {
  readonly runs: readonly SavedRun[];
  readonly onRename: (run: SavedRun, title: string) => void;
  readonly onDelete: (run: SavedRun) => void;
}

function Runs({ runs, onRename, onDelete }: RunsProps) {
  const [wanted, setWanted] = useState('');
  const [most, setMost] = useState(CARDS);
  if (runs.length === 0)
    return (
      <p className={styles.empty}>
        {strings.noRunsYet} <a href="#/topics">{strings.galleryLink}</a> {strings.andChangeSomethingItAppears}
      </p>
    );
  const words = wanted.trim().toLowerCase();
  const found =
    words === '' ? runs : runs.filter(({ title, text }) => `${title}\n${text}`.toLowerCase().includes(words));
  return (
    <>
      {(runs.length > CARDS || wanted !== '') && (
        <input
          type="search"
          className={`${controls.field} ${styles.find}`}
          aria-label={strings.findARun}
          placeholder={strings.findARun}
          value={wanted}
          onChange={({ target }) => {
            setWanted(target.value);
            setMost(CARDS);
          }}
        />
      )}
      <ul className={gallery.grid}>
        {found
          .slice(0, most)
          .map((run) =>
            isLesson(run.text) ? (
              <OwnLessonCard key={run.id} run={run} onDelete={() => onDelete(run)} />
            ) : (
              <RunCard
                key={run.id}
                run={run}
                onRename={(title) => onRename(run, title)}
                onDelete={() => onDelete(run)}
              />
            ),
          )}
      </ul>
      {runs.length > CARDS && (
        <p className={`${controls.row} ${styles.more}`}>
          <span aria-live="polite">{strings.shownOf(Math.min(most, found.length), found.length)}</span>
          {found.length > most && <Button onClick={() => setMost(most + CARDS)}>{strings.showMore}</Button>}
        </p>
      )}
    </>
  );
}

interface TopProps {
  readonly heading: RefObject<HTMLHeadingElement | null>;
  readonly canExport: boolean;
  readonly onFiles: (files: readonly File[]) => void;
}

function Top({ heading, canExport, onFiles }: TopProps) {
  return (
    <div className={controls.top}>
      <h1 ref={heading} tabIndex={-1}>
        {strings.yourRuns}
      </h1>
      <FilePicker
        multiple
        accept=".json,.scenario,.txt,.lesson,.course,.svg,.png,.pdf,.tex"
        aria-label={strings.filesWithRuns}
        onFiles={onFiles}
      >
        {strings.importLabel}
      </FilePicker>
      <Button disabled={!canExport} onClick={exportAll}>
        {strings.exportAll}
      </Button>
      <a className={controls.button} href="#/write">
        {strings.writeALesson}
      </a>
    </div>
  );
}

function hasWork(runs: readonly SavedRun[]): boolean {
  return runs.length + ownMapIds().length + allDrafts().length > 0 || allProgress() !== undefined;
}

function readAll(): Promise<Result<readonly SavedRun[], string>> {
  return tryToRead(async () => {
    await flushUnsavedRuns();
    return allRuns();
  });
}

/** Returns a status message with the counts and any errors. */
export async function importFiles(files: readonly File[]): Promise<string> {
  const read = await Promise.all(files.map((file) => readRunsFile(file, Date.now())));
  const added = await addRuns(read.flatMap((result) => (result.ok ? result.value.runs : [])));
  const maps = read.flatMap((result) => (result.ok ? addOwnMaps(result.value.maps) : []));
  const saved = maps.filter(isSaved).length;
  const progress = await importProgress(read.flatMap((result) => (result.ok ? [result.value] : [])));
  if (added > 0) void askToPersist();
  const counts = [
    ...(added > 0 || maps.length + progress.length === 0 ? [strings.imported(added)] : []),
    ...(saved > 0 ? [strings.importedMaps(saved)] : []),
    ...(saved < maps.length ? [strings.mapsNotSaved] : []),
  ];
  const problems = read.flatMap((result) => (result.ok ? [] : `${result.error}.`));
  return [...counts, ...progress, ...problems].join(' ');
}

/** Call it after the runs are imported. Returns the sentences for the status. */
async function importProgress(files: readonly SavedWork[]): Promise<readonly string[]> {
  const here = await allRuns();
  const results = files.flatMap(({ runs, progress, drafts = [] }) => {
    const idOf = (id: string) => idHere(id, runs, here);
    return [
      ...(progress ? [addProgress(progress, idOf)] : []),
      ...drafts.map(({ run, ...draft }) => {
        const added = addDraft({ ...draft, run: run && { ...run, record: run.record && idOf(run.record) } });
        return { isSaved: isDraftStored(added), hasConflict: false };
      }),
    ];
  });
  if (results.length === 0) return [];
  return [
    results.every(({ isSaved }) => isSaved) ? strings.importedProgress : strings.progressNotSaved,
    ...(results.some(({ hasConflict }) => hasConflict) ? [strings.firstAnswersStay] : []),
  ];
}

/** An imported run gets a new id if its own is taken. */
function idHere(id: string, imported: readonly SavedRun[], here: readonly SavedRun[]): string {
  const text = imported.find((run) => run.id === id)?.text;
  const ids = here.filter((run) => run.text === text).map((run) => run.id);
  return ids.includes(id) ? id : (ids[0] ?? id);
}
