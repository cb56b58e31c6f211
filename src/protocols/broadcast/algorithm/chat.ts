/** The application above the broadcast: people who plan a lunch. */
import { fail, ok, type Prompt, present, type Result } from '../../toolkit.ts';
import type { Line } from './messages.ts';

const QUESTIONS: readonly Line[] = [
  { text: 'Lunch?', expects: 'Yes!' },
  { text: 'Where?', expects: 'Park!' },
  { text: 'When?', expects: 'Noon!' },
  { text: 'Who pays?', expects: 'Me!' },
  { text: 'By bus?', expects: 'On foot!' },
  { text: 'Tea?', expects: 'Please!' },
  { text: 'Ready?', expects: 'Almost!' },
];
const DISHES = ['Pizza', 'Sushi', 'Tacos', 'Soup', 'Curry', 'Salad', 'Pasta'];

export type Wish = 'ask' | 'suggest';

export const PROMPTS: readonly Prompt[] = [
  { name: 'ask', title: 'Ask', event: { type: 'ask' } },
  { name: 'suggest', title: 'Suggest', event: { type: 'suggest' } },
  { name: 'broadcast', title: 'Broadcast', event: { type: 'broadcast' }, takes: { example: 'm1', parse: parseName } },
  { name: 'local', title: 'Local step', event: { type: 'local' } },
];

/** A name must fit on a message in the figures. */
const MAX_NAME_LENGTH = 20;

function parseName(text: string): Result<Pick<Prompt, 'title' | 'event'>, string> {
  return text.trim() !== '' && text.length <= MAX_NAME_LENGTH
    ? ok({ title: `Broadcast ${text}`, event: { type: 'broadcast', text } })
    : fail(`a message's name has 1 to ${MAX_NAME_LENGTH} characters`);
}

/** The line of the member at `place` among `members`, who has had the same wish `before` times. */
export function lineFor(wish: Wish, place: number, members: number, before: number): Line {
  const turn = place + before * members;
  if (wish === 'ask') return QUESTIONS[turn % QUESTIONS.length] ?? { text: '' };
  const dish = present(DISHES[turn % DISHES.length], 'dish');
  return { text: before === 0 ? `${dish}!` : `No, ${dish.toLowerCase()}!` };
}
