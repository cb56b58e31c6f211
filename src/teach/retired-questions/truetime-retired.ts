/** Practice: choosing a timestamp, and waiting until it has passed. */
import { decision, type QuestionKind } from '../../core/questions/practice.ts';
import { hasPassed, newTimestamp } from '../../protocols/truetime/algorithm/state.ts';

const settings = [{ text: 'truetime duration=500ms\nnetwork delay=10ms\nset epsilon=20ms\n@10ms C1 write x=1' }];

export const kinds: readonly QuestionKind[] = [
  decision({
    id: 'timestamp',
    title: 'Choosing a timestamp',
    settings,
    rules: [newTimestamp],
    takes: 'time',
    asks: (server) => `Which timestamp does ${server} give the write?`,
    why: 'True time may be as late as the clock plus ε, and the timestamp must not be below true time.',
  }),
  decision({
    id: 'commit-wait',
    title: 'Commit wait',
    settings,
    rules: [hasPassed],
    asks: (server) => `May ${server} reply to the write now?`,
    why: 'True time may be as early as the clock minus ε. Until that is past the timestamp, a later write could get a lower one.',
  }),
];
