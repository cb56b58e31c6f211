/** The entry point. Texts are module constants, so the language must load before any other module runs. */
import { loadLanguage } from '../../strings/catalog.ts';
import { fetchAhead } from './routes/fetch-ahead.ts';

void loadLanguage().then(() => {
  void import('./main.tsx');
  fetchAhead();
});
