/** The entry point. Texts are module constants, so the language must load before any other module runs. */
import { loadLanguage } from '../../strings/catalog.ts';
import { currentHash } from '../base/browser/page-address.ts';
import { importPages } from './import-pages.ts';
import { fetchAhead } from './routes/fetch-ahead.ts';

void loadLanguage().then(() => {
  void import('./main.tsx');
  if (currentHash().length > '#/'.length) void Promise.allSettled([importPages()]);
  else void Promise.allSettled([import('../../protocols/raft/definition.ts')]);
  fetchAhead();
});
