/** Practice has its translations with the lessons', which must be there before its modules run. */

import { loadLessonTexts } from '#language';

export async function loadPracticePage(): Promise<typeof import('./practice-page.tsx').PracticePage> {
  await loadLessonTexts();
  return (await import('./practice-page.tsx')).PracticePage;
}
