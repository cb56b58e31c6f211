import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { reportsRoom, usableWindow } from '../../protocols/tcp/algorithm/sending.ts';

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'usable-window',
    title: 'The usable window',
    settings: [45, 64, 87].map((buffer) => ({
      text: `tcp-flow duration=500ms\nset bytes=200 buffer=${buffer} readEvery=20ms readBytes=13`,
    })),
    rules: [usableWindow],
    asks: (sender) => `How many more bytes does flow control allow ${sender} to send?`,
    why: 'The window counts from the first unacknowledged byte, so the bytes in flight use up a part of it.',
    takes: 'number',
    where: ({ facts }) => Number(facts.inFlight) > 0,
  }),
  decision({
    id: 'report-room',
    title: 'Avoiding a silly window',
    settings: [14, 40].map((buffer) => ({
      text: `tcp-flow duration=1s\nset bytes=80 buffer=${buffer} readEvery=30ms readBytes=3`,
    })),
    rules: [reportsRoom],
    asks: (receiver) => `Does ${receiver} add these free bytes to the window that it reports?`,
    why: 'It waits for a full segment or half the buffer. Smaller steps would make the sender send tiny segments.',
  }),
];
