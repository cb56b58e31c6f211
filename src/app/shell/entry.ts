/** The entry point. Texts are module constants, so the language must load before any other module runs. */
import { loadLanguage } from '../../strings/catalog.ts';
import { staticPagePainted } from '../base/browser/static-page.ts';
import { fetchAhead } from './routes/fetch-ahead.ts';

void Promise.all([loadLanguage(), staticPagePainted()]).then(() => {
  void import('./main.tsx');
  fetchAhead();
});
