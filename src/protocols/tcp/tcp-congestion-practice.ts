import { decision, type QuestionKind } from '../toolkit.ts';
import { lossThreshold, slowStartWindow } from './algorithm/congestion.ts';

const settings = [10, 20].map((mss) => ({
  text: `tcp-congestion duration=1s\nnetwork delay=10..20ms loss=5% fifo=true\nset mss=${mss} bytes=${40 * mss} buffer=${12 * mss}`,
}));

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'slow-start',
    title: 'Slow start',
    settings,
    rules: [slowStartWindow],
    asks: (sender) => `${sender} is in slow start and gets an ack. How many bytes is its congestion window now?`,
    why: 'Each ack adds at most one segment. A whole window of acks so doubles the window in one round trip.',
    takes: 'number',
  }),
  decision({
    id: 'threshold',
    title: 'The threshold after a loss',
    settings,
    rules: [lossThreshold],
    asks: (sender) => `${sender} takes a segment for lost. How many bytes is its new slow start threshold?`,
    why: 'RFC 5681 halves what is in flight, which can be less than the window, and keeps at least two segments.',
    takes: 'number',
  }),
];
