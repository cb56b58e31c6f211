/** SCORM 1.2 reporting. The LMS provides an `API` object on an ancestor window or on an opener. */
import type { Gradebook, Listener, Report } from './gradebook.ts';

interface ScormApi {
  readonly LMSInitialize: (nothing: '') => string;
  readonly LMSGetValue: (element: string) => string;
  readonly LMSSetValue: (element: string, value: string) => string;
  readonly LMSCommit: (nothing: '') => string;
  readonly LMSFinish: (nothing: '') => string;
}

/** Elements of the data model, without `cmi.`, and their values. */
type Values = Readonly<Record<string, string>>;

/** Statuses of a finished attempt. Only the LMS may change them, based on its mastery score. */
const ENDED = ['passed', 'failed', 'completed'];

export function findScormApi(page: Window): ScormApi | undefined {
  const frames = framesAround(page);
  const openers = frames.flatMap((frame) => (frame.opener ? framesAround(frame.opener) : []));
  return [...frames, ...openers].map(apiIn).find((api) => api !== undefined);
}

/** The window and its ancestors, innermost first. A closed window has no parent. */
function framesAround(frame: Window): readonly Window[] {
  return !frame.parent || frame.parent === frame ? [frame] : [frame, ...framesAround(frame.parent)];
}

function apiIn(frame: Window): ScormApi | undefined {
  try {
    const { API } = frame as Window & { readonly API?: ScormApi }; // checked in the next line
    return typeof API?.LMSInitialize === 'function' ? API : undefined;
  } catch {
    return undefined; // a page of another origin cannot be read
  }
}

/** Returns undefined if the LMS refuses to initialize. */
export function openScorm(api: ScormApi, { onState, onConnection }: Listener): Gradebook | undefined {
  const start = performance.now();
  const attempt = begin(api);
  if (attempt === undefined) return undefined;
  const { state, learner, isNew, isRecorded, isGraded } = attempt;
  let open = true;
  const save = (values: () => Values) => {
    if (!open || !isRecorded) return;
    const saved = succeeds(() => setAll(api, values()) && api.LMSCommit(''));
    onConnection(!saved ? 'failed' : isGraded ? 'connected' : 'review');
  };
  const suspend = () =>
    save(() => ({ 'core.session_time': timeText(performance.now() - start), 'core.exit': 'suspend' }));
  onConnection(isGraded ? 'connected' : 'review');
  if (isNew) save(() => ({ 'core.lesson_status': 'incomplete' }));
  onState(state, learner);
  return {
    report: (report) =>
      save(() => ({ ...(isGraded ? resultsOf(api, report) : {}), suspend_data: JSON.stringify(report.state) })),
    suspend,
    close: () => {
      if (!open) return;
      suspend();
      open = false;
      succeeds(() => api.LMSFinish(''));
    },
  };
}

/** The modes `review` and `browse` record nothing; without credit the learner's place is recorded, but no result. */
function begin(api: ScormApi) {
  try {
    if (String(api.LMSInitialize('')) !== 'true') return undefined;
    const isRecorded = !['review', 'browse'].includes(get(api, 'core.lesson_mode'));
    return {
      state: get(api, 'suspend_data') || undefined,
      learner: get(api, 'core.student_id') || undefined,
      isNew: ['not attempted', 'browsed', 'unknown', ''].includes(get(api, 'core.lesson_status')),
      isRecorded,
      isGraded: isRecorded && get(api, 'core.credit') !== 'no-credit',
    };
  } catch {
    return undefined; // the LMS's own code has failed
  }
}

/** Within an attempt a score never falls, even where the LMS has lost the state. */
function resultsOf(api: ScormApi, { score, finished }: Report): Values {
  const raw = Math.max(Math.round(score * 100), Number(get(api, 'core.score.raw')) || 0);
  const completes = (finished || score === 1) && !ENDED.includes(get(api, 'core.lesson_status'));
  const status = completes ? { 'core.lesson_status': 'completed' } : {};
  return { 'core.score.raw': String(raw), ...status };
}

function get(api: ScormApi, element: string): string {
  return String(api.LMSGetValue(`cmi.${element}`) ?? '');
}

/** Whether the LMS took every value. */
function setAll(api: ScormApi, values: Values): boolean {
  // The bounds of a score are optional in SCORM 1.2: an LMS may refuse them.
  if (values['core.score.raw'] !== undefined) {
    api.LMSSetValue('cmi.core.score.min', '0');
    api.LMSSetValue('cmi.core.score.max', '100');
  }
  const answers = Object.entries(values).map(([element, value]) => api.LMSSetValue(`cmi.${element}`, value));
  return answers.every((answer) => String(answer) === 'true');
}

/** The standard answers with the text `true`; some LMSs give a boolean, or throw. */
function succeeds(call: () => unknown): boolean {
  try {
    return String(call()) === 'true';
  } catch {
    return false;
  }
}

/** `0001:02:03`. */
function timeText(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  const two = (value: number) => String(value % 60).padStart(2, '0');
  return `${String(Math.floor(seconds / 3600)).padStart(4, '0')}:${two(Math.floor(seconds / 60))}:${two(seconds)}`;
}
