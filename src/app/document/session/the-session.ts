/** The page's one session. */
import { createSession } from '../../../store/session/session.ts';
import { EMPTY_RUN } from './empty-run.ts';

export const session = createSession(EMPTY_RUN.scenario, EMPTY_RUN.protocol);
