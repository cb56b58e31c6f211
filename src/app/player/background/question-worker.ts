/** The worker for `questions.ts`. Its answers have sentences, so it takes the page's language before it loads them. */
import { expose } from 'comlink';
import { setCatalog } from '../../../strings/catalog.ts';
import type { Translations } from '../../../strings/translations.ts';
import type { Asked } from './answer-questions.ts';

let answering: Promise<typeof import('./answer-questions.ts')>;

const api = {
  /** The first call. undefined: English. */
  async start(translations: Translations | undefined): Promise<void> {
    answering = load(translations);
    await answering;
  },
  answer: async (asked: Asked) => (await answering).answer(asked),
  cancel: async (id: number) => (await answering).cancel(id),
};
export type QuestionApi = typeof api;
expose(api);

async function load(translations: Translations | undefined): typeof answering {
  if (translations) setCatalog((await import('../../../strings/create-catalog.ts')).createCatalog(translations));
  return import('./answer-questions.ts');
}
