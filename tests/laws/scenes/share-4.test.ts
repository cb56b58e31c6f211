import { describeScenes } from './law.ts';

describeScenes(4);
