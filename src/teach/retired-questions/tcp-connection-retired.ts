import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { timeWait } from '../../protocols/tcp/algorithm/lifecycle.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'time-wait',
    title: 'TIME-WAIT',
    settings: [150, 300, 400, 750].map((ms) => ({ text: `tcp-connection duration=500ms\nset bytes=10 msl=${ms}ms` })),
    rules: [timeWait],
    asks: (end) => `${end} closed first, and acknowledges the other FIN now. How long does it stay in TIME-WAIT?`,
    why: 'Its last ACK may be under way for one segment lifetime, and a repeated FIN for another.',
    takes: 'time',
  }),
];
