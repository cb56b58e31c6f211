/** The SPLICE protocol (https://cssplice.org): an iframe posts its score and state to the host page. */
import type { Gradebook, Listener } from './gradebook.ts';

/** After this long the learner is told that the course does not answer. A later answer still counts. */
const TIMEOUT_MS = 15_000;
/** Retry, because the host may start listening after the frame has loaded, or may fail once. */
const RETRY_INTERVAL_MS = 5_000;
/** The frame height to request from the host, in px. */
const HEIGHT = 820;

type Frame = Pick<Window, 'parent' | 'addEventListener' | 'removeEventListener'>;

export function openSplice(frame: Frame, { onState, onConnection }: Listener): Gradebook {
  const idPrefix = `lightcone-${Math.random().toString(36).slice(2)}-`;
  let count = 0;
  const send = (subject: string, content: object = {}) => {
    count += 1;
    // Any origin may embed the lesson, and the message has data about this lesson only.
    frame.parent.postMessage({ subject, message_id: `${idPrefix}${count}`, ...content }, '*');
  };
  const onMessage = ({ source, data }: MessageEvent) => {
    if (source !== frame.parent || data?.subject !== 'SPLICE.getState.response') return;
    if (data.message_id !== undefined && !String(data.message_id).startsWith(idPrefix)) return;
    // The page could not read its record, which is not the same as having none.
    if (data.error || data.success === false) return;
    close();
    onConnection('connected');
    onState(data.state ?? undefined);
  };
  const retryTimer = setInterval(() => send('SPLICE.getState'), RETRY_INTERVAL_MS);
  const timeoutTimer = setTimeout(() => {
    clearInterval(retryTimer);
    onConnection('unreachable');
  }, TIMEOUT_MS);
  const close = () => {
    clearInterval(retryTimer);
    clearTimeout(timeoutTimer);
    frame.removeEventListener('message', onMessage);
  };
  frame.addEventListener('message', onMessage);
  onConnection('waiting');
  send('SPLICE.getState');
  send('lti.frameResize', { height: HEIGHT });
  return { report: ({ score, state }) => send('SPLICE.reportScoreAndState', { score, state }), close };
}
