/** The page that checks a history against every consistency model, and draws a valid order or the conflict. */

import { use, useMemo, useState } from 'react';
import { LOCALE } from '#language';
import * as strings from '#strings/history.ts';
import { HISTORY_MODELS, type HistoryModel } from '../../../core/check/check-history.ts';
import { hasOwnCheck, type OwnCheck } from '../../../core/check/recorded-history.ts';
import { excerptOf, MOST_OPERATIONS } from '../../../draw/history/history-part.ts';
import { HistoryPicture } from '../../../views/history/history-picture.tsx';
import { OperationTable } from '../../../views/history/operation-table.tsx';
import controls from '../../../views/ui/controls.module.css';
import { extra } from '../../../views/ui/lazy.tsx';
import { RadioButtons } from '../../../views/ui/tabs.tsx';
import { Alert } from '../../base/controls/alert.tsx';
import { Button } from '../../base/controls/button.tsx';
import { FilePicker } from '../../base/controls/file-picker.tsx';
import { Shell } from '../../base/controls/shell-actions.ts';
import { HISTORY_EXAMPLES } from './history-examples.ts';
import styles from './history-page.module.css';
import { checkText, useHistory } from './history-run.ts';
import { HistorySettings, OBJECT_NAMES } from './history-settings.tsx';
import type { OperationHistory } from './history-worker.ts';
import { TransactionVerdicts } from './transaction-verdicts.tsx';
import { choiceOf, Notes, PossibleInitial, SIGNS, VerdictMessage } from './verdict-parts.tsx';

const NAMES: Readonly<Record<HistoryModel, string>> = {
  linearizable: 'linearizable',
  sequential: strings.sequentiallyConsistent,
  eventual: strings.eventuallyConsistent,
};
const OWN_NAMES: Readonly<Record<OwnCheck, string>> = {
  bank: strings.constantTotal,
  echo: strings.correctEchoes,
  'unique-ids': strings.uniqueIds,
  kafka: strings.consistentLogs,
};
const SaveHistory = extra(async () => (await import('./save-history.tsx')).SaveHistory);
const FORMATS = {
  json: strings.lightconesJson,
  edn: strings.ednAsJepsenAndPorcupine,
  'jepsen-json': strings.jepsensJson,
  log: strings.linesOfAJepsenLog,
  etcd: strings.etcdReport,
};

export function HistoryPage() {
  const [over, setOver] = useState(false);
  return (
    <main
      className={`${controls.page} ${styles.page}`}
      data-over={over}
      onDragOver={(event) => {
        event.preventDefault();
        setOver(true);
      }}
      onDragLeave={() => setOver(false)}
      onDrop={() => setOver(false)}
    >
      <div className={controls.top}>
        <h1>{strings.checkAHistory}</h1>
      </div>
      <Source />
      <Outcome />
    </main>
  );
}

/** The input: a text field, file buttons and examples. */
function Source() {
  const { openFiles } = use(Shell);
  const openChosen = (files: readonly File[]) => files.length > 0 && openFiles(files, 'history');
  const [text, setText] = useState('');
  const open = (next: string, name: string) => {
    setText(next);
    checkText(next, name);
  };
  return (
    <section className={`${controls.card} ${styles.card}`} aria-label={strings.theHistory}>
      <p className={controls.hint}>{strings.theOperationsOfClients}</p>
      <textarea
        className={`${controls.field} ${styles.text}`}
        aria-label={strings.historyAsText}
        spellCheck={false}
        placeholder='[{ "client": "C1", "op": "write", "key": "x", "value": "1", "invoke": 0, "return": 5, "result": null, "status": "ok" }]'
        value={text}
        onChange={(event) => setText(event.target.value)}
      />
      <div className={controls.row}>
        <Button look="primary" disabled={text.trim() === ''} onClick={() => checkText(text, strings.pastedText)}>
          {strings.check}
        </Button>
        <FilePicker multiple onFiles={openChosen}>
          {strings.openAFile}
        </FilePicker>
        <FilePicker folder onFiles={openChosen}>
          {strings.openAFolder}
        </FilePicker>
        <span className={controls.label}>{strings.examples}</span>
        {HISTORY_EXAMPLES.map((example) => (
          <Button key={example.title} onClick={() => open(example.text, example.title)}>
            {example.title}
          </Button>
        ))}
      </div>
    </section>
  );
}

function Outcome() {
  const { status, run, history, error } = useHistory();
  if (run === undefined) return null;
  return (
    <section className={`${controls.card} ${styles.card}`} aria-label={strings.theVerdict}>
      <div className={styles.head}>
        <h2>{run.name}</h2>
        {history !== undefined && (
          <p className={controls.hint}>
            {strings.readAs(
              history.object === 'txn' ? history.count : history.operations.length,
              FORMATS[history.format],
            )}{' '}
            · {OBJECT_NAMES[history.object]}
          </p>
        )}
      </div>
      <HistorySettings />
      {status === 'failed' && <Alert>{error.startsWith(run.name) ? error : `${run.name}: ${error}`}</Alert>}
      {status === 'running' && history === undefined && <p role="status">{strings.reading(run.name)}</p>}
      {status !== 'failed' &&
        history !== undefined &&
        (history.object === 'txn' ? <TransactionVerdicts history={history} /> : <Verdicts history={history} />)}
    </section>
  );
}

function Verdicts({ history }: { readonly history: OperationHistory }) {
  const { status, verdicts, run } = useHistory();
  const { operations, format, object, notes } = history;
  // Default to the model that Jepsen and Maelstrom check for this data type.
  const isEventual = object === 'set' || (object === 'counter' && history.operations.some(({ final }) => final));
  const [model, setModel] = useState<HistoryModel>(isEventual ? 'eventual' : 'linearizable');
  const [chosen, setChosen] = useState<number>();
  const verdict = verdicts[model];
  const excerpt = useMemo(
    () => (operations.length > MOST_OPERATIONS ? excerptOf(operations, verdict) : undefined),
    [operations, verdict],
  );
  const models = HISTORY_MODELS.filter((id) =>
    hasOwnCheck(object) ? id === 'linearizable' : object !== 'counter' || id !== 'sequential',
  );
  const nameOf = (id: HistoryModel): string => {
    if (hasOwnCheck(object)) return OWN_NAMES[object];
    return object === 'counter' && id === 'linearizable' && verdicts[id]?.verdict !== 'violated'
      ? strings.withinBounds
      : NAMES[id];
  };
  const timeText = format === 'json' || format === 'etcd' ? milliseconds : position;
  return (
    <>
      <RadioButtons
        name={strings.model}
        choices={models.map((id) => choiceOf(id, nameOf(id), verdicts[id]))}
        value={model}
        onChoose={setModel}
        className={styles.models}
      />
      <VerdictMessage verdict={verdict} />
      {verdict?.verdict === 'violated' && <PossibleInitial />}
      <Notes notes={notes} figures={history.figures} />
      {status === 'running' && <Checking />}
      <HistoryPicture
        excerpt={excerpt}
        operations={operations}
        verdict={verdict}
        timeText={timeText}
        onSelect={setChosen}
      />
      <p className={controls.hint}>{hasOwnCheck(object) ? strings.legendWithoutOrder : strings.legend}</p>
      {verdict && operations.length > 0 && <SaveHistory name={run?.name ?? ''} {...{ operations, verdict }} />}
      <Sessions />
      <OperationTable operations={operations} verdict={verdict} chosen={chosen} timeText={timeText} />
    </>
  );
}

function Checking() {
  const progress = useHistory((state) => state.progress);
  return (
    <div className={controls.row}>
      <progress
        className={styles.progress}
        aria-label={strings.operationsOrderedSoFar}
        max={1}
        value={progress?.share ?? 0}
      />
      <span className={controls.hint}>
        {progress === undefined
          ? strings.beginning
          : strings.stepsTried(NAMES[progress.model], progress.steps.toLocaleString(LOCALE))}
      </span>
      <Button onClick={useHistory.stop}>{strings.cancel}</Button>
    </div>
  );
}

function Sessions() {
  const sessions = useHistory((state) => state.sessions);
  if (sessions.length === 0) return null;
  return (
    <ul className={styles.sessions} aria-label={strings.guaranteesWithinASession}>
      {sessions.map((session) => (
        <li key={session.guarantee} data-verdict={session.verdict} title={session.message}>
          {SIGNS[session.verdict]} {session.guarantee}
          {session.verdict === 'violated' && <span>: {session.message.replace(/^[^:]*: /, '')}</span>}
        </li>
      ))}
    </ul>
  );
}

/** Formats a time given in µs. */
function milliseconds(at: number): string {
  return `${Number((at / 1000).toFixed(3))} ms`;
}

/** Formats a position in the log. */
function position(at: number): string {
  return Number.isInteger(at) ? `#${at + 1}` : '';
}
